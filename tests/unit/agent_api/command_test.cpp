#include "common/agent_api/command.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/value.h>

#include "common/base/json.hpp"

namespace ballast::agent_api {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

TEST(Command, IsRead) {
    const auto least = parse_command(R"({"id":"a","verb":"start"})");
    ASSERT_TRUE(least) << least.error().message;
    EXPECT_EQ(*least, (Command{.id = "a", .verb = Verb::start}));
    const auto most = parse_command(
        R"({"id":"0-Za_.9","verb":"stop","reason":"Wartung \u00fcber Nacht",
            "expected_incarnation":"7/1","force_after_seconds":30})");
    ASSERT_TRUE(most) << most.error().message;
    EXPECT_EQ(*most, (Command{.id = "0-Za_.9",
                              .verb = Verb::stop,
                              .reason = "Wartung über Nacht",
                              .expected_incarnation = "7/1",
                              .force_after = 30s}));
}

TEST(Command, TakesWhatIsJustWithinTheLimits) {
    const auto id = std::string(64, 'x');
    const auto reason = std::string(1000, 'x');
    for (const auto* seconds : {"1", "86400", "null"}) {
        const auto json =
            fmt::format(R"({{"id":"{}","verb":"shutdown","reason":"{}","force_after_seconds":{}}})",
                        id, reason, seconds);
        EXPECT_TRUE(parse_command(json)) << json;
    }
}

TEST(Command, ErrorsNameTheMember) {
    const std::pair<std::string, const char*> cases[] = {
        {"", "not JSON"},
        {"stop", "not JSON"},
        {"[]", "expected an object"},
        {"{}", "/id: expected a string"},
        {R"({"id":"a"})", "/verb: expected a string"},
        {R"({"verb":"stop"})", "/id: expected a string"},
        {R"({"id":null,"verb":"stop"})", "/id: expected a string"},
        {R"({"id":7,"verb":"stop"})", "/id: expected a string"},
        {R"({"id":"","verb":"stop"})", "/id: expected 1 to 64 characters"},
        {R"({"id":")" + std::string(65, 'x') + R"(","verb":"stop"})",
         "/id: expected 1 to 64 characters"},
        {R"({"id":"a b","verb":"stop"})", "/id: expected 1 to 64 characters"},
        {R"({"id":"../a","verb":"stop"})", "/id: expected 1 to 64 characters"},
        {R"({"id":"\u0000","verb":"stop"})", "/id: expected 1 to 64 characters"},
        {R"({"id":"ü","verb":"stop"})", "/id: expected 1 to 64 characters"},
        {R"({"id":"a","verb":"Stop"})",
         "/verb: 'Stop' is not one of start, stop, restart, shutdown, hold"},
        {R"({"id":"a","verb":"kill"})", "/verb: 'kill'"},
        {R"({"id":"a","verb":""})", "/verb: ''"},
        {R"({"id":"a","verb":["stop"]})", "/verb: expected a string"},
        {R"({"id":"a","verb":"stop","reason":1})", "/reason: expected a string"},
        {R"({"id":"a","verb":"stop","reason":")" + std::string(1001, 'x') + R"("})",
         "/reason: expected one line of at most 1000 bytes"},
        {R"({"id":"a","verb":"stop","reason":"x\nSERVING -> STOPPED"})",
         "/reason: expected one line"},
        {R"({"id":"a","verb":"stop","reason":"\u001b[2J"})", "/reason: expected one line"},
        {R"({"id":"a","verb":"stop","expected_incarnation":7})",
         "/expected_incarnation: expected a string"},
        {R"({"id":"a","verb":"stop","force_after_seconds":"30"})",
         "/force_after_seconds: expected an integer"},
        {R"({"id":"a","verb":"stop","force_after_seconds":1.5})",
         "/force_after_seconds: expected an integer"},
        {R"({"id":"a","verb":"stop","force_after_seconds":0})",
         "/force_after_seconds: expected 1 to 86400"},
        {R"({"id":"a","verb":"stop","force_after_seconds":-1})",
         "/force_after_seconds: expected 1 to 86400"},
        {R"({"id":"a","verb":"stop","force_after_seconds":86401})",
         "/force_after_seconds: expected 1 to 86400"},
        {R"({"id":"a","verb":"stop","force_after_seconds":9223372036854775807})",
         "/force_after_seconds: expected 1 to 86400"},
        {R"({"id":"a","verb":"stop","force_after_seconds":1e300})",
         "/force_after_seconds: expected an integer"},
        {R"({"id":"a","verb":"stop","force":true})", "/force: unknown member"},
        {R"({"id":"a","id":"b","verb":"stop"})", "not JSON"},
    };
    for (const auto& [json, message] : cases) {
        const auto command = parse_command(json);
        ASSERT_FALSE(command) << json;
        EXPECT_EQ(command.error().kind, ErrorKind::invalid) << json;
        EXPECT_THAT(command.error().message, HasSubstr(message)) << json;
    }
}

TEST(Command, VerbsHaveNames) {
    EXPECT_EQ(to_string(Verb::start), "start");
    EXPECT_EQ(to_string(Verb::stop), "stop");
    EXPECT_EQ(to_string(Verb::shutdown), "shutdown");
}

TEST(Command, AnUpgradeNamesItsBinaryAndSum) {
    const std::string sum(64, 'a');
    const auto good = parse_command(fmt::format(
        R"({{"id":"u","verb":"upgrade_agent","binary":"/opt/agent","sha256":"{}"}})", sum));
    ASSERT_TRUE(good) << good.error().message;
    EXPECT_EQ(good->binary, "/opt/agent");
    EXPECT_EQ(good->sha256, sum);
    for (const auto* bad :
         {R"({"id":"u","verb":"upgrade_agent"})",
          R"({"id":"u","verb":"upgrade_agent","binary":"agent","sha256":"00"})",
          R"({"id":"u","verb":"upgrade_agent","binary":"/opt/agent","sha256":"00"})",
          R"({"id":"u","verb":"start","binary":"/opt/agent"})"}) {
        EXPECT_FALSE(parse_command(bad)) << bad;
    }
}

TEST(Command, EpochsStartAtOne) {
    EXPECT_EQ(parse_command(R"({"id":"a","verb":"stop","epoch":3})")->epoch, 3U);
    EXPECT_FALSE(parse_command(R"({"id":"a","verb":"stop","epoch":0})"));
    EXPECT_FALSE(parse_command(R"({"id":"a","verb":"stop","epoch":-1})"));
}

TEST(Command, AClaimIsNothingButAnEpoch) {
    EXPECT_EQ(parse_command(R"({"id":"a","verb":"claim","epoch":3})")->verb, Verb::claim);
    EXPECT_THAT(parse_command(R"({"id":"a","verb":"claim"})").error().message, HasSubstr("/epoch"));
}

TEST(Command, OfAPersonIsWrittenAsRecorded) {
    const WallTime until{1s + 5ms};
    EXPECT_EQ(
        to_json(Command{
            .id = "7", .verb = Verb::stop, .reason = "disk", .force_after = 60s, .expires = until}),
        R"({"expires":"1970-01-01T00:00:01.005Z","force_after_seconds":60,"id":"7",)"
        R"("reason":"disk","verb":"stop"})");
    EXPECT_EQ(to_json(Command{.id = "8",
                              .verb = Verb::upgrade_agent,
                              .binary = "/a",
                              .sha256 = "b",
                              .expires = until}),
              R"({"binary":"/a","expires":"1970-01-01T00:00:01.005Z","id":"8","reason":"",)"
              R"("sha256":"b","verb":"upgrade_agent"})");
}

TEST(Command, OfACoordinatorIsWrittenAsRecorded) {
    const WallTime until{1s};
    EXPECT_EQ(to_json(Command{.id = "c", .verb = Verb::claim, .epoch = 3}),
              R"({"epoch":3,"id":"c","verb":"claim"})");
    EXPECT_EQ(to_json(Command{.id = "r",
                              .verb = Verb::restart,
                              .reason = "roll-1",
                              .expected_incarnation = "1:2:b",
                              .epoch = 3,
                              .expires = until}),
              R"({"allow_unavailable":false,"epoch":3,"expected_incarnation":"1:2:b",)"
              R"("expires":"1970-01-01T00:00:01.000Z","id":"r","reason":"roll-1",)"
              R"("verb":"restart"})");
}

TEST(CommandState, IsReadAsItIsWritten) {
    const CommandState told{.id = "7", .verb = "stop", .by = "alice", .state = "done"};
    auto json = to_json_value(told, Json::Value("its report"));
    EXPECT_EQ(ballast::to_json(json),
              R"({"by":"alice","id":"7","node":"its report","state":"done","verb":"stop"})");
    json["message"] = "why";
    const auto read = read_command_state(ballast::to_json(json));
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read->by, "alice");
    EXPECT_EQ(read->state, "done");
    EXPECT_EQ(read->message, "why");
    EXPECT_FALSE(read_command_state("{}"));
}

}  // namespace
}  // namespace ballast::agent_api
