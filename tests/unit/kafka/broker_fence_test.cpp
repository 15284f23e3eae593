// Reading a dead broker's epoch, and the controller's answer to its fencing.
#include "common/kafka/broker_fence.hpp"
#include <gtest/gtest.h>
#include <algorithm>
#include "common/kafka/metadata_log.hpp"
#include "tests/unit/kafka/fixture.hpp"

namespace ballast::kafka {
namespace {

// Kafka 3.9 gives a registration the offset of its record as the epoch.
TEST(BrokerFence, FindsEachRegistrationInARealLog) {
    const auto log = test::fixture("cluster_metadata_3.9.log");
    int registrations = 0;
    for (std::string_view rest = log; !rest.empty();) {
        const auto start = BatchStart::read(rest).value();
        const auto batch = rest.substr(BatchStart::kSize, static_cast<std::size_t>(start.size));
        if (const auto found = find_registration(batch, 1).value()) {
            ++registrations;
            EXPECT_EQ(found->epoch, start.first_offset);
            EXPECT_TRUE(found->hosts.at(0).ends_with(".2.2")) << found->hosts.at(0);
        }
        EXPECT_FALSE(find_registration(batch, 77).value());
        rest.remove_prefix(BatchStart::kSize + batch.size());
    }
    EXPECT_GE(registrations, 2);
}

TEST(BrokerFence, ReportsKafkasError) {
    using namespace std::string_view_literals;
    EXPECT_TRUE(decode_fence_broker("\0\0\0\0\0\0\0\1\0\0"sv).value());
    EXPECT_EQ(decode_fence_broker("\0\0\0\0\0\x29\0\1\0\0"sv).error().code, "NOT_CONTROLLER");
    EXPECT_FALSE(decode_fence_broker("\0\0"sv));
}

}  // namespace

}  // namespace ballast::kafka
