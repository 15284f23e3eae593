#include <gtest/gtest.h>

#include "common/base/bytes.hpp"
#include "tests/unit/api/api_fixture.hpp"

namespace ballast::test {
namespace {

TEST(DrainRoutes, KeepTheLastValidRecordAcrossARestart) {
    Api api;
    const auto directory = api.parts.folders.state();
    ASSERT_TRUE(make_folders(directory));
    const std::string record = R"({"brokers": ["kafka-1"], "drains": []})";
    EXPECT_EQ(api.call("POST", "/v1/drains", http::Role::viewer, record).status, 403);
    EXPECT_EQ(api.call("POST", "/v1/drains", http::Role::coordinator, record).status, 200);
    for (const auto* const wrong : {"", "[]", "{}", R"({"brokers": 1})"}) {
        EXPECT_EQ(api.call("POST", "/v1/drains", http::Role::coordinator, wrong).status, 400);
    }
    EXPECT_EQ(api.call("GET", "/v1/drains", http::Role::coordinator).body, record);

    agent_api::NodeReport report;
    report.name = "kafka-1";
    agent::DrainRoutes(directory, api.parts.disk).describe(report);
    EXPECT_EQ(report.drains_digest, sha256_hex(record));
    EXPECT_EQ(report.drained, true);

    ASSERT_TRUE(write_file_durably(directory / "drains.json", "{"));
    agent::DrainRoutes(directory, api.parts.disk).describe(report);
    EXPECT_EQ(report.drains_digest, "");
}

}  // namespace
}  // namespace ballast::test
