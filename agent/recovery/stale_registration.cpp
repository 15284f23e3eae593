// Condition: the broker's registration of its last life is still in ZooKeeper.
//
// Detects: /brokers/ids/ID is there before the start; or exit 1 after ZooKeeper refused the
// ephemeral znode because its owner's session has not run out (a broker that was killed). Refused
// for anything else, a right that is missing: REGISTRATION_REFUSED.
// Safe action: waits until the znode is gone and starts then; the session runs out by itself. For
// anything else it starts again, within the budget. The agent that saw the broker end has tried to
// remove the znode by then (agent/facts/deregistration.hpp).
// Refuses: to delete the znode from here on, to take another broker.id, and to start while its
// owner still keeps the session alive: then another JVM has this id.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/log_text.hpp"

namespace ballast::agent {
namespace stale_registration {
namespace {

constexpr std::chrono::milliseconds kLook{200};
constexpr std::chrono::seconds kLookAtLiveOwner{5};

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    const auto& registration = facts.cluster.registration;
    if (!facts.cluster.known || !registration) {
        return std::nullopt;
    }
    // A server ends a session on the tick after its timeout; half as much again is never short.
    const auto longest = facts.session_timeout * 3 / 2 + std::chrono::seconds{2};
    if (registration->seen_for > longest) {
        return StartVerdict{
            .step = StartStep::hold,
            .finding = {.code = "BROKER_ID_IN_USE",
                        .reason = fmt::format(
                            "a running broker at {} is registered with ID {} (session {:#x})",
                            registration->endpoint, facts.identity.id, registration->owner_session),
                        .next_step = "find the other broker with this ID and stop it, or give this "
                                     "node another ID and an empty volume"},
            .look_again = kLookAtLiveOwner};
    }
    return StartVerdict{
        .step = StartStep::wait,
        .finding = {.code = "STALE_REGISTRATION",
                    .reason = fmt::format("waiting for ZooKeeper to expire the broker's previous "
                                          "session {:#x}, which takes at most {:.0f} s",
                                          registration->owner_session,
                                          std::chrono::duration<double>(longest).count())},
        .look_again = kLook};
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    // kafka.zk.KafkaZkClient$CheckedEphemeral, Kafka 2.x to 3.9.
    constexpr std::string_view kRefused = "Error while creating ephemeral at /brokers/ids/";
    constexpr std::string_view kStale = "node already exists and owner ";
    constexpr std::string_view kSessionLost =
        "return code: SESSIONEXPIRED";  // ZOOKEEPER_UNREACHABLE
    const auto* entry = facts.role == Role::kafka && facts.exit_code == 1 && !facts.served
                            ? find_entry(facts, kRefused)
                            : nullptr;
    if (entry == nullptr || entry->message.ends_with(kSessionLost)) {
        return std::nullopt;
    }
    if (entry->message.contains(kStale)) {
        return ExitVerdict{
            .after = AfterExit::excused,
            .finding = {.code = "STALE_REGISTRATION",
                        .reason = "the broker's previous ZooKeeper session has not expired yet"}};
    }
    // "… at /brokers/ids/0 with return code: NOAUTH"
    return ExitVerdict{
        .after = AfterExit::restart,
        .finding = {.code = "REGISTRATION_REFUSED",
                    .reason = "ZooKeeper refused to register the broker: " + entry->message,
                    .next_step = entry->message.ends_with("return code: NOAUTH")
                                     ? "the ACL of /brokers/ids does not allow this broker to "
                                       "write; run `getAcl /brokers/ids` in ZooKeeper's zkCli.sh"
                                     : ""}};
}

}  // namespace
}  // namespace stale_registration

const Condition kStaleRegistration{.before_start = stale_registration::before_start,
                                   .after_exit = stale_registration::after_exit};

}  // namespace ballast::agent
