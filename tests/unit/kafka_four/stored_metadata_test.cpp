#include "common/kafka/stored_metadata.hpp"

#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "common/cluster/partition_name.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::kafka {
namespace {

using ::testing::ElementsAre;

Writer metadata_record(MetadataRecord type) {
    Writer out;
    out.unsigned_varint(1);
    out.unsigned_varint(static_cast<std::uint32_t>(type));
    out.unsigned_varint(0);
    return out;
}

std::string level_record(std::int16_t level) {
    auto out = metadata_record(MetadataRecord::feature_level);
    out.compact_string("metadata.version");
    out.int16(level);
    return out.take();
}

std::string segment_record(std::string_view topic, std::optional<std::string_view> value) {
    auto out = metadata_record(MetadataRecord::config);
    out.int8(static_cast<std::int8_t>(ResourceType::topic));
    out.compact_string(topic);
    out.compact_string("segment.bytes");
    out.compact_nullable_string(value);
    return out.take();
}

// One batch of one record, with the offset and size in front.
std::string metadata_batch(std::int64_t offset, const std::string& value) {
    const auto sized = [](const std::string& bytes) {
        Writer out;
        out.unsigned_varint(static_cast<std::uint32_t>(2 * bytes.size()));  // zigzag
        return out.take() + bytes;
    };
    Writer batch;
    batch.int32(1);
    batch.int8(2);
    batch.raw(std::string(4 + 2 + 34, '\0'));
    batch.int32(1);
    batch.raw(sized(std::string(4, '\0') + sized(value)));
    Writer start;
    start.int64(offset);
    start.int32(static_cast<std::int32_t>(batch.bytes().size()));
    return start.take() + batch.take();
}

class StoredMetadataOnDisk : public ::testing::Test {
  protected:
    void write(const char* dir, const char* file, const std::string& bytes) {
        const auto folder = disk_.path() / dir / kMetadataLog;
        ASSERT_TRUE(make_folders(folder));
        ASSERT_TRUE(write_file_durably(folder / file, bytes));
    }
    Result<StoredMetadata> read() const {
        return StoredMetadata::read(std::vector{disk_.path() / "a", disk_.path() / "b"});
    }

  private:
    test::TemporaryFolder disk_;
};

TEST_F(StoredMetadataOnDisk, HasOnlyTheConfigsThatAreStillSet) {
    const auto id = Uuid::random();
    auto created = metadata_record(MetadataRecord::topic);
    created.compact_string("deleted");
    created.uuid(id);
    auto removed = metadata_record(MetadataRecord::remove_topic);
    removed.uuid(id);
    std::string log;
    std::int64_t offset = 0;
    for (const auto& record : {level_record(21), segment_record("kept", "14"),
                               segment_record("unset", "14"), segment_record("unset", std::nullopt),
                               created.take(), segment_record("deleted", "14"), removed.take()}) {
        log += metadata_batch(offset++, record);
    }
    write("a", "00.log", log + metadata_batch(offset, level_record(33)).substr(0, 30));
    const auto stored = read();
    ASSERT_TRUE(stored) << stored.error().message;
    EXPECT_THAT(stored->features(), ElementsAre(FeatureLevel{"metadata.version", 21}));
    EXPECT_THAT(stored->configs(),
                ElementsAre(DynamicConfig{{ResourceType::topic, "kept"}, "segment.bytes", "14"}));
}

TEST_F(StoredMetadataOnDisk, ComesFromTheCopyThatIsFurthestAhead) {
    write("a", "00.log", metadata_batch(5, level_record(21)));
    write("b", "09-01.checkpoint", metadata_batch(0, level_record(33)));
    write("b", "00.log", metadata_batch(5, level_record(21)));
    EXPECT_THAT(read().value().features(), ElementsAre(FeatureLevel{"metadata.version", 33}));
}

TEST_F(StoredMetadataOnDisk, IsUnknownIfMissingOrDamaged) {
    EXPECT_EQ(read().error().kind, ErrorKind::not_found);
    write("a", "00.log", metadata_batch(0, level_record(21)));
    write("b", "00.log", std::string(100, '\xff'));
    EXPECT_EQ(read().error().kind, ErrorKind::invalid);
}

}  // namespace
}  // namespace ballast::kafka
