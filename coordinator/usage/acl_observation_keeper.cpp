#include "coordinator/usage/acl_observation_keeper.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/usage/node_questions.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using agent_api::AclUses;
using agent_api::AclUsesRequest;

// A node that hangs delays the next round, which must come before the other nodes' leases end.
constexpr std::chrono::seconds kBetweenAclRounds{2};
constexpr std::chrono::seconds kAclRoundLimit{15};
constexpr std::chrono::minutes kUnreadLimit{2};
static_assert(kBetweenAclRounds + kAclRoundLimit < agent_api::kAclUsesLease);

net::awaitable<Result<AclUses>> ask_acl_uses(agent_api::Agent* agent, AclUsesRequest request) {
    if (agent == nullptr) {
        co_return fail(ErrorKind::unreachable, "it is no longer a member");
    }
    auto text = co_await agent->ask(
        {.method = "POST", .target = "/v1/acl-uses", .body = to_json(to_json_value(request))},
        kAclRoundLimit);
    if (!text && text.error().code == http::kUnknownRoute) {
        text.error().message =
            "its agent is older than the coordinator; run `ballast update`, or in Kubernetes "
            "`ballast roll`";
    }
    CO_TRY(const auto body, std::move(text));
    co_return agent_api::read_acl_uses(body);
}

net::awaitable<Result<std::vector<kafka::Acl>>> read_present_acls(const GateParts& parts) {
    CO_TRY(auto acls, co_await ask_responding_broker(
                          parts, BrokerChannel::Use::reads, kafka::ApiKey::describe_acls,
                          kafka::encode_describe_acls(), kafka::decode_describe_acls));
    if (!acls) {
        co_return fail(ErrorKind::refused, "authorization is not enabled");
    }
    co_return *std::move(acls);
}

class AclRounds {
  public:
    AclRounds(const GateParts& parts, AclObservation& observation)
        : parts_(parts), observation_(observation) {}

    net::awaitable<Result<MissingAcls>> run(const AclReader& read_acls) {
        CO_TRY(const auto before, co_await read_acls());
        co_await ask_round({.is_first = true});
        note_failures("at the beginning");
        if (failures_.size() == known_.size()) {
            co_return MissingAcls{};
        }
        observation_.is_observing = true;
        const auto began = parts_.clock.steady();
        for (auto asked = began;;) {
            co_await async_pause(std::chrono::milliseconds{50});
            const auto now = parts_.clock.steady();
            observation_.observed = std::chrono::floor<std::chrono::seconds>(now - began);
            if (now - observation_.read > kUnreadLimit) {
                note_gap("the observation", "ended early, because nobody asked for its result");
                break;
            }
            if (observation_.ends_now || observation_.observed >= observation_.duration) {
                break;
            }
            if (now - asked >= kBetweenAclRounds) {
                co_await ask_round({});
                asked = parts_.clock.steady();
            }
        }
        co_await ask_round({.is_last = true});
        if (has_new_failure()) {  // One lost answer must not waste a long observation.
            co_await ask_round({.is_last = true});
        }
        note_failures("at the end");
        CO_TRY(const auto after, co_await read_acls());
        co_return find_missing_acls(uses_, before, after);
    }

  private:
    const GateParts& parts_;
    AclObservation& observation_;
    std::map<std::string, std::size_t> known_;     // for each node that was ever to be observed
    std::map<std::string, std::string> failures_;  // of the latest round
    std::set<agent_api::AclUse> uses_;

    net::awaitable<void> ask_round(AclUsesRequest request) {
        const auto view = parts_.view();
        for (const auto& broker : view->kafka.brokers) {
            if (find_broker(*view, broker.id) == nullptr) {
                note_gap(fmt::format("broker {}", broker.id), "is not a node of this cluster");
            }
        }
        for (const auto& node : view->nodes) {
            if (node.role != Role::zookeeper && known_.emplace(node.name, 0).second &&
                !request.is_first) {
                note_gap(node.name, "was added meanwhile");
            }
        }
        std::vector<std::string> nodes;
        for (const auto& [node, known] : known_) {
            nodes.push_back(node);
        }
        request.observation = observation_.id;
        failures_.clear();
        co_await ask_nodes_at_once<AclUses>(
            std::move(nodes),
            [&](const std::string& node) {
                request.known = known_[node];
                return ask_acl_uses(parts_.agent(node), request);
            },
            [this](const std::string& node, const Result<AclUses>& answer) { take(node, answer); });
    }

    void take(const std::string& node, const Result<AclUses>& answer) {
        if (!answer) {
            failures_[node] = answer.error().message;
            return;
        }
        known_[node] = answer->total;
        uses_.insert(answer->uses.begin(), answer->uses.end());
        if (!answer->gap.empty()) {
            note_gap(node, answer->gap);
        }
    }

    bool has_new_failure() const {
        return std::ranges::any_of(failures_, [&](const auto& failure) {
            return !observation_.gaps.contains(failure.first);
        });
    }

    void note_failures(std::string_view when) {
        for (const auto& [node, why] : failures_) {
            note_gap(node, fmt::format("could not be observed {}: {}", when, why));
        }
    }

    void note_gap(const std::string& node, const std::string& why) {
        observation_.gaps.emplace(node, fmt::format("{} {}", node, why));
    }
};

}  // namespace

net::awaitable<void> observe_acls(const GateParts& parts, AclObservation& observation,
                                  AclReader read_acls) {
    AclRounds rounds(parts, observation);
    const auto missing = co_await rounds.run(read_acls);
    observation.outcome =
        missing ? *missing
                : MissingAcls{.gaps = {"the ACLs could not be read: " + missing.error().message}};
}

net::awaitable<void> keep_acl_observation(
    const GateParts& parts, Usage& usage,
    std::function<void(const std::string&, const std::string& by)> tell) {
    for (;;) {
        co_await async_pause(std::chrono::milliseconds{250});
        // A request may replace the observation, and then ends this one.
        if (const auto observation = usage.acls; observation && !observation->outcome) {
            tell(fmt::format("observing all requests for {} to find missing ACLs (by {})",
                             format_duration(observation->duration), observation->caller),
                 observation->caller);
            co_await observe_acls(parts, *observation, [&] { return read_present_acls(parts); });
        }
    }
}

}  // namespace ballast::coordinator
