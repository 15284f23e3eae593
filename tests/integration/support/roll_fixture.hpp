// The fixture of tests that roll a real cluster.
#pragma once

#include <signal.h>

#include <cstdlib>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/json.hpp"
#include "common/judge/judge.hpp"
#include "tests/integration/support/fault_fixture.hpp"
#include "tests/integration/support/unnoticed.hpp"

namespace ballast::test {

template <class Suite>
class RollFixture : public FaultFixture<Suite> {
  protected:
    using FaultFixture<Suite>::cluster;
    using FaultFixture<Suite>::coordinator;
    using FaultFixture<Suite>::faults;

    static constexpr const char* kTopic = "watched";

    void SetUp() override {
        ASSERT_TRUE(faults().up());
        ASSERT_TRUE(
            eventually([] { return cluster().ballast("health").exit_code == 0; }, Seconds{180}));
    }

    static Json::Value operation() {
        const auto parsed = parse_json(cluster().ballast("operations", {"show", "-o", "json"}).out);
        return parsed ? *parsed : Json::Value();
    }
    static std::string state() { return operation()["state"].asString(); }
    static std::map<std::string, pid_t> jvms() {
        std::map<std::string, pid_t> pids;
        for (const auto& node : cluster().status()["nodes"]) {
            pids[node["name"].asString()] = node["pid"].asInt();
        }
        return pids;
    }
    // JVMs that were ordered to end. An agent that takes the place of a killed one may tell the
    // same JVM once more.
    static std::size_t restarts_of(const std::string& node) {
        constexpr std::string_view kOrder = "sending SIGTERM to the JVM (process ";
        const auto events = faults().events(node);
        std::set<std::string> pids;
        for (auto at = events.find(kOrder); at != std::string::npos; at = events.find(kOrder, at)) {
            at += kOrder.size();
            pids.insert(events.substr(at, events.find_first_not_of("0123456789", at) - at));
        }
        return pids.size();
    }
    static std::map<std::string, std::size_t> restarts() {
        std::map<std::string, std::size_t> counts;
        for (const auto& [node, pid] : jvms()) {
            counts[node] = restarts_of(node);
        }
        return counts;
    }

    std::unique_ptr<judge::Judge> start_judge(int records_per_second) const {
        // Not every broker knows a topic as soon as it is made.
        Result<std::unique_ptr<judge::Judge>> judge = fail(ErrorKind::not_found, "not started");
        EXPECT_TRUE(eventually([&] {
            judge = judge::Judge::start(clock_, {.bootstrap = cluster().bootstrap(),
                                                 .topic = kTopic,
                                                 .records_per_second = records_per_second});
            return judge || judge.error().kind != ErrorKind::not_found;
        }));
        EXPECT_TRUE(judge) << judge.error().message;
        return judge ? *std::move(judge) : nullptr;
    }

    enum class Latency { judged, ignored };

    // All nodes, under load: each has a new JVM, and no client was harmed.
    void roll_unnoticed(int records_per_second, Seconds limit,
                        Latency latency = Latency::judged) const {
        const auto judge = start_judge(records_per_second);
        ASSERT_TRUE(judge);
        judge::uninterrupted(Seconds{5});
        judge->disturb();
        const auto before = jvms();
        const auto roll = cluster().ballast("roll", {"--wait", "--reason", "a test"}, limit);
        EXPECT_EQ(roll.exit_code, 0) << roll.out << roll.err;
        const auto report = judge->finish();
        ASSERT_TRUE(report) << report.error().message;
        if (latency == Latency::judged) {
            EXPECT_TRUE(report->clean())
                << ::testing::PrintToString(report->errors) << ", failed " << report->failed
                << ", with a limit of 5 s " << report->strict_failed << '\n'
                << roll.out;
        } else {
            expect_unnoticed(report, kWaitForHandover);
        }
        EXPECT_TRUE(report->unread.empty());
        EXPECT_EQ(report->times.under_min_isr.count(), 0);
        for (const auto& [node, pid] : jvms()) {
            EXPECT_NE(pid, before.at(node)) << node;
        }
    }

    // Until the operation is done; `kill_one` gets each phase of each node in hand, once. What it
    // was given.
    template <class Kill>
    static std::set<std::string> kill_at_each_phase(Kill kill_one, Seconds limit) {
        std::set<std::string> killed_at;
        EXPECT_TRUE(eventually(
            [&] {
                const auto told = operation();
                for (const auto& node : told["nodes"]) {
                    const auto name = node["name"].asString();
                    if (node["turn"] == "in_hand" &&
                        killed_at.insert(name + " " + node["phase"].asString()).second) {
                        kill_one(name);
                    }
                }
                return told["state"] == "DONE";
            },
            limit))
            << operation();
        return killed_at;
    }

  private:
    SystemClock clock_;
};

}  // namespace ballast::test
