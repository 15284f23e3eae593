#include "coordinator/cli/node/node_page.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/cli/fake_agents.hpp"
#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::cli {
namespace {

using test::broker;
using test::report;
using testing::HasSubstr;

constexpr const char* kAll =
    R"(,"code":"CLUSTER_ID_MISMATCH","reason":"the volume belongs to cluster 9xQ",)"
    R"("next_step":"mount this node's own volume","since":"2026-01-31T09:08:00Z",)"
    R"("agent_pid":122,"restarts":3,"config_revision":"abc","intent":"running","incarnation":"",)"
    R"("on_hold":{"by":"alice","reason":"disk","since":"2026-01-31T08:10:00Z"},)"
    R"("conditions":[{"code":"DISK_NEARLY_FULL","reason":"4 % free","next_step":"add disk",)"
    R"("since":"2026-01-31T09:09:50Z"}],)"
    R"("transitions":[{"at":"2026-01-31T09:07:59Z","from":"PREPARING","to":"HELD",)"
    R"("code":"CLUSTER_ID_MISMATCH","reason":"must not start"}],)"
    R"("last_exits":[{"pid":99,"exit_code":0,"signal":9,"asked":false,)"
    R"("at":"2026-01-31T09:07:00Z","code":"KERNEL_OOM","cause":"killed for memory",)"
    R"("clean":false},{"pid":100,"exit_code":143,"signal":0,"asked":true,)"
    R"("at":"2026-01-31T09:07:30Z","code":"","cause":"asked to end","clean":true}],)"
    R"("probes":{"startup":{"ok":true,"reason":"ok"},"live":{"ok":true,"reason":""},)"
    R"("ready":{"ok":false,"reason":"HELD"}},)"
    R"("disks":[{"path":"/data","free_bytes":1073741824,"total_bytes":10737418240,)"
    R"("needed_free_bytes":2147483648,"write_error":"read-only file system"}],"recovery":{"done":312,"total":1000,"eta_seconds":95},)"
    R"("clean_stop":true,"versions":{"agent":"0.2.0","kafka":"3.9.2","java":"17.0.13",)"
    R"("init_protocol":2},"certificate_expires":"2026-02-10T09:10:00Z","epoch":0)";

std::string page(const std::string& json) {
    test::FakeTerminal fake;
    const auto report = agent_api::read_node_report(json, broker(0));
    EXPECT_TRUE(report) << report.error().message;
    return node_page(broker(0), node_status(broker(0), report, {}), report.value(), fake.make(),
                     test::StillClock().wall());
}

TEST(NodePage, TellsAll) {
    EXPECT_EQ(page(report(0, "HELD", kAll)),
              R"(kafka-0  HELD  CLUSTER_ID_MISMATCH  the volume belongs to cluster 9xQ (2 min)
next: mount this node's own volume

  node          kafka 0 of demo, 127.10.2.1
  since         2026-01-31T09:08:00Z (2 min ago)
  desired       running
  on hold       by alice since 2026-01-31T08:10:00Z (1 h ago): disk
  recovery      312 of 1000 logs (31 %), about 1m35s left
  JVM           not running
  agent         pid 122
  restarts      3
  clean stop    yes, verified
  revision      abc
  versions      agent 0.2.0, Kafka 3.9.2, Java 17.0.13, init protocol 2
  certificate   expires 2026-02-10T09:10:00Z (in 10 days)

Warnings
  DISK_NEARLY_FULL  4 % free (10 s)
    next: add disk

Probes
  startup  ok
  live     ok
  ready    no: HELD

Disks
PATH      FREE     TOTAL   NEEDED
/data  1.0 GiB  10.0 GiB  2.0 GiB
/data: read-only file system

State changes
TIME                      FROM       TO    CODE                 REASON
2026-01-31T09:07:59.000Z  PREPARING  HELD  CLUSTER_ID_MISMATCH  must not start

JVM exits
TIME                  PID  EXIT      REQUESTED  CLEAN  CODE        CAUSE
2026-01-31T09:07:00Z   99  SIGKILL   no         no     KERNEL_OOM  killed for memory
2026-01-31T09:07:30Z  100  exit 143  yes        yes    -           asked to end
)");
}

TEST(NodePage, TellsWhatTheServersSayOfTheirWork) {
    const std::string text = page(report(
        0, "SERVING",
        R"(,"broker":{"state":"RUNNING","controller":true,"under_replicated":3,"under_min_isr":0,)"
        R"("offline_log_dirs":null,"request_handler_idle":0.987},"zookeeper":null,)"
        R"("gc":{"pauses":4,"pause_ms":31,"seconds":60})"));
    EXPECT_THAT(text, HasSubstr("  broker        RUNNING, controller, 3 under-replicated, 0 under "
                                "min ISR, request handlers 99 % idle\n"));
    EXPECT_THAT(text, HasSubstr("  GC            4 pauses, 31 ms in the last 60 s\n"));
    EXPECT_THAT(
        page(report(0, "SERVING",
                    R"(,"zookeeper":{"mode":"leader","zxid":"0x1","connections":5,"outstanding":0,)"
                    R"("synced_followers":2})")),
        HasSubstr(
            "  ensemble      leader, 2 synced followers, 5 connections, 0 outstanding requests\n"));
}

TEST(NodePage, LeavesOutWhatAnOlderAgentDoesNotSay) {
    const std::string text = page(report(0, "SERVING", R"(,"pid":7,"heap_bytes":536870912)"));
    EXPECT_THAT(text, HasSubstr("kafka-0  SERVING\n"));
    EXPECT_THAT(text, HasSubstr("  JVM           pid 7, heap 512Mi\n"));
    for (const char* absent : {"next:", "Probes", "Disks", "Warnings", "versions", "certificate",
                               "on hold", "recovery", "clean stop", "Ends"}) {
        EXPECT_FALSE(text.contains(absent)) << absent;
    }
}

TEST(NodePage, ClaimsNothingOfANodeThatIsNotKnown) {
    auto status =
        node_status(broker(0), fail(ErrorKind::unreachable, "connection refused"), {.lives = true});
    status.pid = 7;
    test::FakeTerminal fake;
    EXPECT_EQ(node_page(broker(0), status, {}, fake.make(), test::StillClock().wall()),
              "kafka-0  UNKNOWN  AGENT_UNREACHABLE  its agent is not responding: connection "
              "refused\n\n  node          kafka 0 of demo, 127.10.2.1\n  JVM           pid 7\n");
}

TEST(NodePage, SaysThatACertificateHasExpired) {
    EXPECT_THAT(page(report(0, "SERVING", R"(,"certificate_expires":"2026-01-30T09:10:00Z")")),
                HasSubstr("EXPIRED on 2026-01-30T09:10:00Z"));
}

TEST(NodePage, TakesControlCharactersForWhatTheyAre) {
    const std::string text =
        page(report(0, "HELD", R"(,"reason":"x\u001b[2J","next_step":"y\u001b[1m")"));
    EXPECT_FALSE(text.contains('\x1b'));
}

}  // namespace
}  // namespace ballast::cli
