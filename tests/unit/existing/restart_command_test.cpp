// The user's restart command of an attached cluster.
#include <gmock/gmock.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <csignal>
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/platform/attached/command_processes.hpp"
#include "coordinator/platform/attached/node_restart.hpp"

namespace ballast::coordinator {
namespace {

TEST(RestartCommand, GetsOnlyPlainHostNamesAsArguments) {
    const auto command =
        parse_restart_command("ssh admin@{host} 'systemctl restart kafka@{id}'").value();
    EXPECT_THAT(
        restart_arguments(command, {.id = 7, .address = "k-1.example.org"}).value(),
        ::testing::ElementsAre("ssh", "admin@k-1.example.org", "systemctl restart kafka@7"));
    EXPECT_TRUE(restart_arguments(command, {.address = "fd00::1"}));
    for (const auto* const host :
         {"", "-oProxyCommand", "a b", "a;b", "$(a)", "a\n", "fe80::1%`a`", "{id}"}) {
        EXPECT_FALSE(restart_arguments(command, {.address = host})) << host;
    }
    for (const auto* const text : {"", "restart-all", "{host} now", "stop {id} && start {id}",
                                   "switch {id} {version}", "ssh '{host}"}) {
        EXPECT_FALSE(parse_restart_command(text)) << text;
    }
}

TEST(RestartCommand, MustDifferForEachBroker) {
    const std::vector<NodeIdentity> members{
        {.id = 1, .name = "kafka-1", .address = "proxy", .ports = {.control = 9092}},
        {.id = 2, .name = "kafka-2", .address = "PROXY.", .ports = {.control = 9093}},
        {.id = 3, .name = "kafka-3", .address = "other", .ports = {.control = 9092}}};
    const auto refused = [&](const char* text) {
        return ambiguous_restarts(parse_restart_command(text).value(), members);
    };
    using ::testing::Key;
    EXPECT_THAT(refused("restart {host}"), ::testing::ElementsAre(Key("kafka-1"), Key("kafka-2")));
    EXPECT_THAT(refused("restart {port}"), ::testing::ElementsAre(Key("kafka-1"), Key("kafka-3")));
    EXPECT_TRUE(refused("restart {host}:{port}").empty());
    EXPECT_TRUE(refused("restart {id}").empty());
}

TEST(RestartCommand, MustDifferForAControllerOnTheHostOfABroker) {
    const std::vector<NodeIdentity> members{
        {.id = 1, .name = "kafka-1", .address = "a"},
        {.role = Role::controller, .id = 101, .name = "controller-101", .address = "a"}};
    EXPECT_EQ(ambiguous_restarts({"restart", "{host}"}, members).size(), 1U);
    EXPECT_TRUE(ambiguous_restarts({"restart", "{host}", "{role}"}, members).empty());
}

TEST(RestartCommand, OfAnUpgradeRunsOnlyForItsVersion) {
    const Attachment attachment{.restart_command = {"restart"},
                                .upgrade_version = "4.2.1",
                                .upgrade_command = {"switch", "{version}"}};
    EXPECT_THAT(attachment.command_for("4.2.1"), ::testing::ElementsAre("switch", "4.2.1"));
    EXPECT_THAT(attachment.command_for("4.4.0"), ::testing::ElementsAre("restart"));
    EXPECT_THAT(attachment.command_for(""), ::testing::ElementsAre("restart"));
}

TEST(RestartCommand, IsEndedByACancelButNotInTheMiddleOfARestart) {
    using enum RestartOwner;
    using namespace std::chrono_literals;
    NodeRestart restart{.command_id = "roll-1", .is_active = true};
    EXPECT_FALSE(should_abandon(restart, waits, true, 1h));
    EXPECT_FALSE(should_abandon(restart, is_cancelling, true, 59s));
    EXPECT_TRUE(should_abandon(restart, is_cancelling, true, 60s));
    EXPECT_TRUE(should_abandon(restart, has_ended, true, 0s));
    EXPECT_FALSE(should_abandon(restart, has_ended, false, 0s)) << "the broker may still stop";
    restart.incarnation = restart.command_id;
    EXPECT_TRUE(should_abandon(restart, has_ended, false, 0s));
}

TEST(RestartCommand, KeepsItsDeadlineWhenTheCancelGivesUpWaiting) {
    Operation roll;
    roll.state = OperationState::cancelled;
    roll.code = "CANCEL_INCOMPLETE";
    roll.nodes = {{.command_id = "slow", .began = WallTime{}}};
    const OperationBook book({roll});
    const auto deadline = WallTime{} + roll.progress_deadline;
    EXPECT_EQ(owner_of("slow", book, deadline - std::chrono::seconds{1}, {}),
              RestartOwner::is_cancelling);
    EXPECT_EQ(owner_of("slow", book, deadline, {}), RestartOwner::has_ended);
    EXPECT_EQ(owner_of("not in the journal", book, deadline, {}), RestartOwner::is_cancelling);
    const auto jumped_back = WallTime{} - std::chrono::hours{1};
    EXPECT_EQ(owner_of("slow", book, jumped_back, {}), RestartOwner::is_cancelling);
    EXPECT_EQ(owner_of("slow", book, jumped_back, roll.progress_deadline), RestartOwner::has_ended);
}

TEST(RestartCommand, IsEndedWithoutAJvmThatItStarted) {
    for (const std::string name : {"ssh", "java"}) {
        const pid_t pid = ::fork();
        ASSERT_GE(pid, 0);
        if (pid == 0) {
            ::setsid();
            ::prctl(PR_SET_NAME, name.c_str());
            ::_exit(::raise(SIGSTOP));
        }
        ::waitpid(pid, nullptr, WUNTRACED);
        const auto process = identify_process(pid).value();
        EXPECT_EQ(processes_of_command(process).size(), name == "java" ? 0U : 1U);
        EXPECT_TRUE(processes_of_command({pid, process.start_ticks + 1}).empty()) << "a reused ID";
        EXPECT_TRUE(signal_processes({process}, SIGKILL));
        ::waitpid(pid, nullptr, 0);
    }
}

// Each step is taken by another coordinator, which reads the stored state.
std::string outcome_of(const std::vector<RestartObservation>& observations) {
    NodeRestart restart{.command_id = "roll-1", .is_active = true};
    for (const auto& seen : observations) {
        restart = follow_restart(parse_restart(restart_to_json(restart)).value(), seen);
    }
    return !restart.failure.empty() ? "failed" : restart.is_active ? "active" : "done";
}

TEST(RestartCommand, CountsOnlyIfTheBrokerLeftAndReturned) {
    using enum Presence;
    using namespace std::chrono_literals;
    EXPECT_EQ(outcome_of({{serves}, {gone}, {gone, 0s, 0}, {serves, 9s}}), "done");
    EXPECT_EQ(outcome_of({{serves, 0s, 0}, {gone, 5s}, {serves, 9s}}), "done");
    EXPECT_EQ(outcome_of({{gone}, {serves}}), "active") << "the command still runs";
    EXPECT_EQ(outcome_of({{gone, 0s, 0}, {gone, 1h}}), "active");
    EXPECT_EQ(outcome_of({{serves, 0s, 0}, {serves, 3min}}), "failed");
    EXPECT_EQ(outcome_of({{unknown, 0s, 0}, {serves, 3min}}), "failed") << "a timeout is no proof";
    EXPECT_EQ(outcome_of({{gone}, {serves, 0s, 255}, {serves, 1s}}), "failed");
}

}  // namespace

}  // namespace ballast::coordinator
