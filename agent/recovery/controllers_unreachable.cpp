// Condition: a broker without ZooKeeper cannot register, since no majority of controllers serves.
//
// Detects: exit 1 before it served, after BrokerLifecycleManager gave up
// (initial.broker.registration.timeout.ms, 60 s).
// Safe action: starts it again: Kafka itself waits for the controllers each time. Says nothing
// about the node, so such ends are not counted against it. Refuses: to go to other controllers than
// those it has.
#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/log_text.hpp"

namespace ballast::agent {
namespace controllers_unreachable {
namespace {

constexpr std::string_view kCode = "CONTROLLERS_UNREACHABLE";

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    // org.apache.kafka.server.BrokerLifecycleManager, Kafka 4.4; kafka.server before.
    constexpr std::string_view kGaveUp = "unable to register with the controller quorum";
    const bool ended = facts.role == Role::kafka && facts.exit_code == 1 && !facts.served;
    if (!ended || find_entry(facts, kGaveUp) == nullptr) {
        return std::nullopt;
    }
    return ExitVerdict{
        .after = AfterExit::excused,
        .finding = {.code = std::string(kCode),
                    .reason = "the broker could not register with the controller quorum in time",
                    .next_step = "start the controllers that are down (`ballast health` lists "
                                 "them); the broker keeps retrying automatically"}};
}

}  // namespace
}  // namespace controllers_unreachable

const Condition kControllersUnreachable{.after_exit = controllers_unreachable::after_exit};

}  // namespace ballast::agent
