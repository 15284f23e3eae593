// The I/O of a move from combined mode to dedicated controllers.
#include <fmt/format.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"
#include "common/kafka/broker_registrations.hpp"
#include "common/net/address.hpp"
#include "coordinator/agents/broker_settings.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/split_stages.hpp"

namespace ballast::coordinator {
namespace {

// Asks every running broker for a setting that is a list. It is pending until all have answered.
template <class Matches>
ActionReport find_brokers_by_list(const ActionContext& context, const char* key, Matches matches) {
    auto brokers = context.cluster.nodes;
    std::erase_if(brokers, [](const NodeIdentity& node) { return node.role != Role::kafka; });
    const auto settings = read_from_brokers(context, brokers, key);
    ActionReport report;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        const auto value = settings[i].value_or("");
        if (value.empty()) {
            return {.pending = fmt::format("{} does not report {}{}", brokers[i].name, key,
                                           settings[i] ? "" : ": " + settings[i].error().message)};
        }
        if (matches(split(value, ','))) {
            report.items.push_back(brokers[i].name);
        }
    }
    return report;
}

Result<ActionReport> find_unaware_brokers(const ActionContext& context,
                                          const Operation& /*operation*/,
                                          const Action& /*action*/) {
    const auto controllers = nodes_of(context.view, Role::controller);
    const auto port = static_cast<std::uint16_t>(context.document.security.controller_port);
    return find_brokers_by_list(
        context, "controller.quorum.bootstrap.servers", [&](const auto& servers) {
            return std::ranges::any_of(controllers, [&](const NodeView* node) {
                return std::ranges::count(servers, with_port(node->address, port)) == 0;
            });
        });
}

Result<ActionReport> find_combined_brokers(const ActionContext& context,
                                           const Operation& /*operation*/,
                                           const Action& /*action*/) {
    return find_brokers_by_list(context, "process.roles",
                                [](const auto& roles) { return roles.size() > 1; });
}

// A registration that remained would block every later increase of metadata.version.
Result<ActionReport> unregister_combined(const ActionContext& context,
                                         const Operation& /*operation*/, const Action& /*action*/) {
    for (const auto* const node : first_brokers(context.view)) {
        TRY_VOID(ask_any_broker<bool>(broker_agents(context.cluster),
                                      [node](kafka::Exchange& exchange, kafka::CallLimit limit) {
                                          return kafka::unregister_controller(exchange, node->id,
                                                                              limit);
                                      }));
    }
    return ActionReport{};
}

Result<ActionReport> store_split_phase(const ActionContext& context, const Operation& operation,
                                       const Action& action) {
    auto next = context.document;
    next.controllers.split =
        action.name == kEndBrokerVotes && is_splitting(next) ? document::kSplitRestarting : "";
    return store_member_document(context, operation, std::move(next));
}

}  // namespace

std::vector<Result<std::string>> read_from_brokers(const ActionContext& context,
                                                   const std::vector<NodeIdentity>& brokers,
                                                   const char* key) {
    const auto settings = agent_api::ask_each<SettingInForce>(
        context.cluster.agents, brokers, [&](agent_api::Agent& agent, std::size_t index) {
            return read_setting(
                {.agent = agent, .broker = brokers[index].id, .limit = agent_api::kCommandLimit},
                key, {});
        });
    return to_vector(settings, [](const auto& setting) {
        return setting ? Result<std::string>(setting->value.value_or(""))
                       : std::unexpected(setting.error());
    });
}

std::vector<ActionRow> split_actions() {
    return {{kFindUnawareBrokers, find_unaware_brokers},
            {kFindCombinedBrokers, find_combined_brokers},
            {kEndBrokerVotes, store_split_phase},
            {kUnregisterCombined, unregister_combined},
            {kEndSplit, store_split_phase}};
}

Result<void> check_kafka_can_split(const ActionContext& context) {
    TRY(const auto level, read_metadata_version(context.cluster));
    if (level < kafka::kUnregistersControllers) {
        return fail(ErrorKind::refused,
                    "the cluster can leave combined mode only with Kafka 4.4 or later: upgrade "
                    "Kafka and run `ballast upgrade finalize` first. "
                    "Earlier versions keep the brokers registered as controllers, so that no later "
                    "upgrade could be finalized",
                    "VERSION_REFUSES_CONFIG");
    }
    return {};
}

}  // namespace ballast::coordinator
