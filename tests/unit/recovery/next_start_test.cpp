#include "agent/recovery/next_start.hpp"

#include <gtest/gtest.h>

#include <functional>

#include "agent/recovery/conditions.hpp"
#include "common/base/units.hpp"
#include "tests/unit/recovery/facts.hpp"

namespace ballast::agent {
namespace {

constexpr pid_t kJvm = 4711;

OtherProcess process(pid_t pid, bool own = false) {
    return {.process = {.pid = pid, .start_ticks = 9}, .command_line = "java", .own_jvm = own};
}

TakenPort taken(std::uint16_t port, std::optional<OtherProcess> holder) {
    return {
        .address = "127.10.1.1", .port = port, .purpose = "clients", .holder = std::move(holder)};
}

struct Row {
    const char* what;
    const char* held;  // code; empty: it would start
    std::function<void(StartFacts&)> change;
};

void check(const StartFacts& running, const std::vector<Row>& rows) {
    for (const auto& row : rows) {
        auto facts = running;
        row.change(facts);
        const auto finding = find_hold_of_next_start(facts, kJvm);
        EXPECT_EQ(finding ? finding->code : "", row.held) << row.what;
        EXPECT_TRUE(!finding || !finding->reason.empty()) << row.what;
    }
}

TEST(NextStart, OfABrokerIsHeldByTheMachineAndNotByItsOwnJvm) {
    auto facts = test::broker_with_data();
    facts.dirs.front().lock_holder = process(kJvm, true);
    facts.dirs.front().free_bytes = 4096 * kMebi;
    facts.needed_free_bytes = 1024 * kMebi;
    facts.taken_ports = {taken(9092, process(kJvm, true)), taken(9091, process(kJvm, true))};
    facts.orphan = process(kJvm, true);
    facts.cluster = {};  // nobody was asked
    check(facts,
          {
              {"all is well", "", [](auto&) {}},
              {"it is registered", "",
               [](auto& now) {
                   now.cluster = {.known = true,
                                  .registration = {{.owner_session = 7,
                                                    .endpoint = "127.10.2.1:9092",
                                                    .seen_for = std::chrono::hours{1}}}};
               }},
              {"its lock and ports cannot be told from others'", "",
               [](auto& now) {
                   now.dirs.front().lock_holder = process(0);
                   now.taken_ports = {taken(9092, std::nullopt), taken(9091, std::nullopt)};
               }},
              {"a broker without partitions", "", [](auto& now) { now.dirs.front().empty = true; }},
              {"its last end was for another cluster's volume", "",
               [](auto& now) { now.last_end_code = "CLUSTER_ID_MISMATCH"; }},
              {"too little room", "DISK_FULL",
               [](auto& now) { now.dirs.front().free_bytes = 1023 * kMebi; }},
              {"only the reserve would make enough room", "DISK_FULL",
               [](auto& now) {
                   now.dirs.front().free_bytes = 1000 * kMebi;
                   now.reserve_bytes = 256 * kMebi;
               }},
              {"a Java that was replaced", "WRONG_JAVA", [](auto& now) { now.java_major = 8; }},
              {"a lower memory limit", "HEAP_ABOVE_LIMIT",
               [](auto& now) {
                   now.memory_limit = 512 * kMebi;
                   now.heap_bytes = 500 * kMebi;
               }},
              {"a disk that fails", "DIRECTORY_NOT_WRITABLE",
               [](auto& now) { now.dirs.front().write_error = "Read-only file system"; }},
              {"another broker's volume is mounted over its own", "BROKER_ID_MISMATCH",
               [](auto& now) { now.dirs.front().meta->broker_id = 2; }},
              {"a stranger has a port that the JVM does not listen on", "PORT_TAKEN",
               [](auto& now) { now.taken_ports.push_back(taken(9090, process(815))); }},
          });
}

TEST(NextStart, OfAZooKeeperServerIsHeldWhereNoOtherCanHelp) {
    auto facts = test::zookeeper_with_data();
    facts.taken_ports = {taken(2181, process(kJvm, true)), taken(3888, process(kJvm, true))};
    const auto lose_data = [](StartFacts& now) { now.dirs.front().empty = true; };
    check(facts, {
                     {"all is well", "", [](auto&) {}},
                     {"its data is gone, and the others have it", "", lose_data},
                     {"somebody who cannot be seen has the port of a leader", "PORT_TAKEN",
                      [](auto& now) { now.taken_ports.push_back(taken(2888, std::nullopt)); }},
                     {"another server's volume", "MYID_MISMATCH",
                      [](auto& now) { now.zookeeper.myid = "2"; }},
                     {"the file of a birth, which the start removes", "",
                      [](auto& now) { now.zookeeper.initialize_present = true; }},
                 });
    facts.identity.zookeepers = {{1, "127.10.1.1"}};
    check(facts, {{"its data is gone, and it is alone", "ZOOKEEPER_DATA_LOST", lose_data}});
}

TEST(NextStart, OfAJvmThatLostItsInitIsJudgedBeforeItIsStopped) {
    auto facts = test::zookeeper_with_data();
    facts.dirs.front().free_bytes = 4096 * kMebi;
    facts.needed_free_bytes = 1024 * kMebi;
    facts.orphan = process(kJvm, true);
    const auto verdict = decide_start(facts);
    ASSERT_TRUE(verdict);
    ASSERT_TRUE(std::holds_alternative<StopOwnJvm>(verdict->action.value()));
    EXPECT_FALSE(spare_own_jvm(*verdict, facts));

    facts.dirs.front().free_bytes = 100 * kMebi;
    const auto spared = spare_own_jvm(*verdict, facts);
    ASSERT_TRUE(spared);
    EXPECT_EQ(spared->step, StartStep::hold);
    EXPECT_GT(spared->look_again.count(), 0);
    EXPECT_FALSE(spared->action);
    EXPECT_EQ(spared->finding.code, "DISK_FULL");
    EXPECT_TRUE(spared->finding.reason.contains("process 4711")) << spared->finding.reason;
    EXPECT_FALSE(spare_own_jvm(*spared, facts));
}

}  // namespace
}  // namespace ballast::agent
