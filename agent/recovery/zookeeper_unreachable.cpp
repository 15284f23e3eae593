// Condition: a broker cannot start because ZooKeeper does not answer.
//
// Detects: exit 1 before it served, with the exceptions of Kafka's ZooKeeper client; before the
// next start, ZooKeeper still cannot be asked.
// Safe action: waits until ZooKeeper answers and starts then; says nothing about the node, so such
// ends are not counted against it.
// Refuses: to start in vain again and again, and to go to other servers than those it has.
#include "agent/recovery/zookeeper_unreachable.hpp"

#include <fmt/format.h>

#include <array>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/broker_end.hpp"
#include "agent/recovery/log_text.hpp"
#include "common/base/text.hpp"

namespace ballast::agent {
namespace zookeeper_unreachable {
namespace {

constexpr std::string_view kCode = "ZOOKEEPER_UNREACHABLE";
constexpr std::chrono::seconds kLookAgain{1};

constexpr std::array<std::string_view, 4> kOfTheClient{
    "ZooKeeperClientTimeoutException",
    "ZooKeeperClientExpiredException",
    "KeeperErrorCode = ConnectionLoss",
    "KeeperErrorCode = Session expired",
};

std::string addresses_of(const NodeIdentity& identity) {
    std::vector<std::string> all;
    for (const auto& peer : identity.zookeepers) {
        all.push_back(fmt::format("zookeeper-{} at {}", peer.id, peer.address));
    }
    return join(all, ", ");
}

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    const auto& cluster = facts.cluster;
    // At a birth nobody is asked.
    if (facts.identity.role != Role::kafka || facts.identity.birth || cluster.known ||
        facts.last_end_code != kCode) {
        return std::nullopt;
    }
    return StartVerdict{.step = StartStep::wait,
                        .finding = zookeeper_awaited(facts.identity, cluster.unknown_since,
                                                     cluster.unknown_because),
                        .look_again = kLookAgain};
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    const auto* entry = facts.served ? nullptr : startup_failure(facts);
    const auto said = sentence_with_any(entry, kOfTheClient);
    if (!said) {
        return std::nullopt;
    }
    return ExitVerdict{
        .after = AfterExit::excused,
        .finding = {.code = std::string(kCode),
                    .reason = "the broker could not establish a ZooKeeper session: " + *said}};
}

}  // namespace
}  // namespace zookeeper_unreachable

Finding zookeeper_awaited(const NodeIdentity& identity, std::optional<WallTime> since,
                          const std::string& why) {
    return {.code = std::string(zookeeper_unreachable::kCode),
            .reason = fmt::format(
                "waiting for ZooKeeper{} ({}){}{}", since ? " since " + to_rfc3339(*since) : "",
                zookeeper_unreachable::addresses_of(identity), why.empty() ? "" : ": ", why),
            .next_step =
                "check the ZooKeeper servers with `ballast status`, and check the network to them; "
                "the broker starts automatically when they are serving"};
}

const Condition kZooKeeperUnreachable{.before_start = zookeeper_unreachable::before_start,
                                      .after_exit = zookeeper_unreachable::after_exit};

}  // namespace ballast::agent
