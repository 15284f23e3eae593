#include "common/agent_api/node_report.hpp"

#include <gmock/gmock.h>
#include <json/json.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"

namespace ballast::agent_api {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

const NodeIdentity kAsked{
    .cluster = "demo", .role = Role::kafka, .id = 2, .name = "kafka-2", .address = "127.10.2.3"};

WallTime at(int second) {
    return WallTime{} + seconds{second};
}

// Every member with a value of its own.
NodeReport full_report() {
    const Finding disk{
        .code = "DISK_NEARLY_FULL", .reason = "5 % of /data are free", .next_step = "grow it"};
    return {
        .cluster = "demo",
        .name = "kafka-2",
        .role = "kafka",
        .id = 2,
        .address = "127.10.2.3",
        .rack = "a",
        .state = "SERVING",
        .ready = true,
        .code = disk.code,
        .reason = disk.reason,
        .next_step = disk.next_step,
        .since = at(100),
        .intent = "stopped",
        .on_hold = OnHold{.by = "alice", .reason = "looks at it", .since = at(101)},
        .conditions = {{disk, at(102)}},
        .transitions = {{.at = at(103) + milliseconds{7},
                         .from = "STARTING",
                         .to = "SERVING",
                         .code = "X",
                         .reason = "it answers"}},
        .exits = {{.pid = 1, .exit_code = 143, .asked = true, .at = at(50), .clean = true},
                  {.pid = 2,
                   .signal = 9,
                   .at = at(60),
                   .code = "KILLED",
                   .cause = "the kernel ended it",
                   .clean = false}},
        .pid = 4711,
        .agent_pid = 4710,
        .incarnation = "4711:99:boot",
        .restarts = 3,
        .heap_bytes = 536'870'912,
        .rss_bytes = 700'000'000,
        .config_revision = "rev-1",
        .epoch = 12,
        .probes = Probes{.startup = {true, "ok"}, .live = {true, "ok"}, .ready = {true, "ok"}},
        .disks = {{.path = "/data",
                   .free_bytes = 5'000'000'000,
                   .total_bytes = 100'000'000'000,
                   .needed_free_bytes = 6'000'000'000,
                   .write_error = "read-only"}},
        .recovery = Recovery{.done = 4, .total = 10, .left = seconds{60}},
        .broker = BrokerFigures{.state = "RUNNING",
                                .controller = true,
                                .under_replicated = 1,
                                .under_min_isr = 2,
                                .at_min_isr = 3,
                                .offline_log_dirs = 4,
                                .request_handler_idle = 0.75},
        .zookeeper = zookeeper::ServerStatus{.serving = true,
                                             .mode = zookeeper::Mode::leader,
                                             .version = "3.8.4",
                                             .zxid = 0x5000000a2,
                                             .latency_min_ms = 0,
                                             .latency_avg_ms = 0.5,
                                             .latency_max_ms = 12,
                                             .received = 1,
                                             .sent = 2,
                                             .connections = 3,
                                             .outstanding = 4,
                                             .node_count = 5,
                                             .synced_followers = 2,
                                             .pending_syncs = 6},
        .gc = GcFigures{.pauses = 3, .time = milliseconds{40}, .span = seconds{60}},
        .versions = {.agent = "0.4.0", .program = "3.9.2", .java = "17.0.1", .init_protocol = 2},
        .certificate_expires = at(1'000'000),
        .canary = CanaryFigures{.since = at(104),
                                .acknowledged = 100,
                                .failed = 1,
                                .p99 = milliseconds{7},
                                .longest = milliseconds{1400},
                                .waiting = milliseconds{30},
                                .error = "no leader"},
        .topics_known = true,
        .next_start = Finding{.code = "DISK_FULL", .reason = "no room", .next_step = "make some"}};
}

// Of a stopped node of which nothing is known.
NodeReport empty_report() {
    return {.role = "kafka",
            .state = "STOPPED",
            .intent = "running",
            .probes =
                Probes{.startup = {true, "ok"}, .live = {true, "ok"}, .ready = {false, "STOPPED"}}};
}

std::string recorded(const char* name) {
    return read_file(std::filesystem::path(RECORDED) / name).value_or("");
}

std::string written(const NodeReport& report) {
    return ballast::to_json(to_json_value(report)) + "\n";
}

TEST(NodeReport, IsWrittenAsRecorded) {
    EXPECT_EQ(written(full_report()), recorded("full.json"));
    EXPECT_EQ(written(empty_report()), recorded("empty.json"));
}

TEST(NodeReport, IsReadWhole) {
    const auto full = read_node_report(recorded("full.json"), kAsked);
    ASSERT_TRUE(full) << full.error().message;
    EXPECT_EQ(written(*full), recorded("full.json"));
    const auto empty = read_node_report(recorded("empty.json"), {});
    ASSERT_TRUE(empty) << empty.error().message;
    EXPECT_EQ(written(*empty), recorded("empty.json"));
}

TEST(NodeReport, OfTheFirstReleaseLacksOnlyWhatIsNewer) {
    const auto report = read_node_report(recorded("first_release.json"), kAsked);
    ASSERT_TRUE(report) << report.error().message;
    auto wanted = full_report();
    wanted.topics_known.reset();
    wanted.next_start.reset();
    EXPECT_EQ(written(*report), written(wanted));
}

TEST(NodeReport, KeepsWhatANewerAgentInventsAndIgnoresWhatItAdds) {
    const auto report = read_node_report(
        R"({"cluster":"demo","name":"kafka-2","role":"kafka","id":2,"state":"HIBERNATING",
            "code":"TOO_COLD","intent":"warmer","more":{"a":[1]}})",
        kAsked);
    ASSERT_TRUE(report) << report.error().message;
    EXPECT_EQ(report->state, "HIBERNATING");
    EXPECT_EQ(report->code, "TOO_COLD");
    EXPECT_TRUE(report->run_wanted());
}

TEST(NodeReport, NamesTheServersVersionAfterItsRole) {
    auto report = full_report();
    report.role = "zookeeper";
    EXPECT_EQ(to_json_value(report)["versions"]["zookeeper"], "3.9.2");
    report.exits.back().clean.reset();
    EXPECT_TRUE(to_json_value(report)["clean_stop"].isNull()) << "not known";
}

TEST(NodeReport, OfAnotherNodeIsRefused) {
    const auto text = recorded("full.json");
    for (const auto& [from, to] : {std::pair(R"("name":"kafka-2")", R"("name":"kafka-1")"),
                                   std::pair(R"("role":"kafka")", R"("role":"zookeeper")"),
                                   std::pair(R"("id":2)", R"("id":1)"),
                                   std::pair(R"("cluster":"demo")", R"("cluster":"other")")}) {
        auto other = text;
        other.replace(other.find(from), std::string_view(from).size(), to);
        const auto read = read_node_report(other, kAsked);
        ASSERT_FALSE(read) << to;
        EXPECT_EQ(read.error().code, "WRONG_NODE");
        EXPECT_THAT(read.error().message, testing::HasSubstr("127.10.2.3"));
    }
}

TEST(NodeReport, ThatIsNoneIsRefused) {
    const auto whole = recorded("full.json");
    for (const auto& text :
         {std::string(), std::string("[]"), std::string("{}"), whole.substr(0, whole.size() / 2),
          whole + "x", std::string(100, '['), std::string("\xff\xfe")}) {
        EXPECT_FALSE(read_node_report(text, kAsked)) << text;
    }
    for (const auto& [from, to] :
         {std::pair(R"("pid":4711)", R"("pid":"1")"),
          std::pair(R"("pid":4711)", R"("pid":99999999999)"),
          std::pair(R"("epoch":12)", R"("epoch":-1)"),
          std::pair(R"("since":"1970)", R"("since":"yes)"),
          std::pair(R"("disks":[)", R"("disks":[7,)"),
          std::pair(R"("request_handler_idle":0.75)", R"("request_handler_idle":"0.75")")}) {
        auto bad = whole;
        bad.replace(bad.find(from), std::string_view(from).size(), to);
        EXPECT_FALSE(read_node_report(bad, kAsked)) << to;
    }
}

}  // namespace
}  // namespace ballast::agent_api
