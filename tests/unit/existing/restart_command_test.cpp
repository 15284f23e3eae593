// The user's restart command of an attached cluster.
#include <gmock/gmock.h>
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/platform/attached/broker_restart.hpp"

namespace ballast::coordinator {
namespace {

TEST(RestartCommand, GetsOnlyPlainHostNamesAsArguments) {
    const auto command =
        parse_restart_command("ssh admin@{host} 'systemctl restart kafka@{id}'").value();
    EXPECT_THAT(
        restart_arguments(command, {.id = 7, .host = "k-1.example.org"}).value(),
        ::testing::ElementsAre("ssh", "admin@k-1.example.org", "systemctl restart kafka@7"));
    EXPECT_TRUE(restart_arguments(command, {.host = "fd00::1"}));
    for (const auto* const host :
         {"", "-oProxyCommand", "a b", "a;b", "$(a)", "a\n", "fe80::1%`a`", "{id}"}) {
        EXPECT_FALSE(restart_arguments(command, {.host = host})) << host;
    }
    for (const auto* const text :
         {"", "restart-all", "{host} now", "stop {id} && start {id}", "ssh '{host}"}) {
        EXPECT_FALSE(parse_restart_command(text)) << text;
    }
}

// Each step is taken by another coordinator, which reads the stored state.
std::string outcome_of(const std::vector<RestartObservation>& observations) {
    BrokerRestart restart{.command_id = "roll-1", .is_active = true};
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
