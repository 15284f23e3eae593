#include <gtest/gtest.h>
#include <json/json.h>

#include "common/agent_api/node_report.hpp"
#include "common/base/json.hpp"

namespace ballast::agent_api {
namespace {

constexpr const char* kLeader =
    R"({"connections":3,"latency_avg_ms":0.5,"latency_max_ms":12.0,"latency_min_ms":0.0,)"
    R"("mode":"leader","node_count":5,"outstanding":4,"pending_syncs":null,"received":1,"sent":2,)"
    R"("serving":true,"synced_followers":2,"version":"3.8.4","zxid":"0x5000000a2"})";

TEST(ZooKeeperReport, IsReadAsItIsWritten) {
    const auto status = read_zookeeper_report(kLeader);
    ASSERT_TRUE(status) << status.error().message;
    EXPECT_EQ(status->mode, zookeeper::Mode::leader);
    EXPECT_EQ(status->zxid, 0x5000000a2U);
    EXPECT_EQ(status->synced_followers, 2);
    EXPECT_EQ(status->pending_syncs, std::nullopt);
    EXPECT_EQ(ballast::to_json(to_json_value(*status)), kLeader);
}

TEST(ZooKeeperReport, ThatIsNoneIsRefused) {
    for (const auto* text : {"", "{}", R"({"serving":true,"mode":"leader","zxid":"5000000a2"})",
                             R"({"serving":true,"mode":"leader","zxid":"0xg"})",
                             R"({"serving":true,"mode":"leader","latency_avg_ms":"0"})",
                             R"({"serving":"yes","mode":"leader"})"}) {
        EXPECT_FALSE(read_zookeeper_report(text)) << text;
    }
}

}  // namespace
}  // namespace ballast::agent_api
