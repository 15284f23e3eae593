// The files are log segments of Kafka 3.9 with 30 records each, from kafka-console-producer and
// kcat.
#include <gtest/gtest.h>
#include "common/base/files.hpp"
#include "common/kafka/allowed_apis.hpp"
#include "common/kafka/decompress.hpp"
#include "common/kafka/fetch.hpp"

namespace ballast::kafka {
namespace {

TEST(RecordBatches, OfBothClientsAndAllCodecsAreRead) {
    for (const auto* const client : {"/java-", "/librdkafka-"}) {
        for (const auto* const codec : {"none", "gzip", "snappy", "lz4", "zstd"}) {
            const auto file = std::string(BALLAST_BATCHES) + client + codec;
            SCOPED_TRACE(file);
            const auto log = read_file(file).value();
            std::int64_t expected = 5;
            const auto check = [&](const FetchedRecord& record) {
                EXPECT_EQ(record.offset, expected);
                EXPECT_EQ(record.value, "the value of record " + std::to_string(expected));
                return ++expected != 12;
            };
            EXPECT_EQ(visit_records(log, 5, check), 12);
            EXPECT_EQ(visit_records(log + log.substr(0, 70), 12, check), 30)
                << "a cut batch is ignored";
            EXPECT_EQ(expected, 30);
        }
    }
}

TEST(RecordBatches, ThatAreDamagedOrHugeAreRefused) {
    for (const auto codec : {Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd}) {
        EXPECT_FALSE(decompress(codec, "these bytes are not compressed"));
    }
    EXPECT_FALSE(decompress(Codec::snappy, "\xff\xff\xff\xff\x07"));
}

TEST(Fetch, LeavesTimeForTieredStorageButWaitsForNoNewRecord) {
    const auto body = encode_fetch("orders", 0, 0);
    Reader in(body);
    in.int32();
    EXPECT_EQ(in.int32(), 2000) << "the longest wait";
    EXPECT_EQ(in.int32(), 0) << "the fewest bytes";
}

TEST(Fetch, IsRelayedOnlyForAConsumer) {
    auto frame = std::string("\0\1\0\14\0\0\0\1\0\0\0", 11) + encode_fetch("orders", 0, 0);
    EXPECT_EQ(right_of(*decode_request_head(frame), frame), RelayRight::reads_records);
    frame.replace(11, 4, 4, '\0');
    EXPECT_EQ(right_of(*decode_request_head(frame), frame), RelayRight::none);
}

}  // namespace

}  // namespace ballast::kafka
