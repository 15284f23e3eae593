// Sets and removes the cordon of brokers, a dynamic setting of each broker.
#include <fmt/format.h>

#include <algorithm>

#include "common/kafka/broker_questions.hpp"
#include "common/kafka/incremental_alter_configs.hpp"
#include "common/kafka/own_changes.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/cordons.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

constexpr std::chrono::seconds kCordonAnswer{10};

enum class CordonState : std::uint8_t { unsupported, none, set };

kafka::ConfigResource resource_of(const AskedBroker& broker) {
    return {.type = kafka::ResourceType::broker, .name = std::to_string(broker.agent.id)};
}

net::awaitable<Result<bool>> can_cordon(AskedBroker& broker, kafka::CallLimit limit) {
    CO_TRY_VOID(co_await broker.exchange.negotiate(limit));
    co_return kafka::level_of(broker.exchange.api_versions().features, kafka::kMetadataVersion) >=
        kafka::kCordonsLogDirs;
}

net::awaitable<Result<CordonState>> read_cordon(AskedBroker& broker, kafka::CallLimit limit) {
    CO_TRY(const bool is_supported, co_await can_cordon(broker, limit));
    if (!is_supported) {
        co_return CordonState::unsupported;
    }
    kafka::DescribeConfigs request{.resources = {{.resource = resource_of(broker),
                                                  .keys = std::vector{std::string(kCordonKey)}}}};
    CO_TRY(const auto answer,
           co_await kafka::ask_configs(broker.exchange, std::move(request), limit));
    for (const auto& resource : answer) {
        CO_TRY_VOID(kafka::check_error(resource.error, resource.message));
        if (std::ranges::any_of(resource.entries, [](const auto& entry) {
                return !entry.value.value_or("").empty();
            })) {
            co_return CordonState::set;
        }
    }
    co_return CordonState::none;
}

net::awaitable<Result<void>> write_cordon(AskedBroker& broker, kafka::CallLimit limit,
                                          bool cordons) {
    CO_TRY(const bool is_supported, co_await can_cordon(broker, limit));
    if (!is_supported) {
        co_return Result<void>{};
    }
    const kafka::ConfigChange change{
        .name = std::string(kCordonKey),
        .operation = cordons ? kafka::ConfigOperation::set : kafka::ConfigOperation::remove,
        .value = cordons ? "*" : ""};
    const kafka::IncrementalAlterConfigs request{
        .resources = {{.resource = resource_of(broker), .changes = {change}}}};
    broker.channel.set_changes(true);
    CO_TRY(const auto body, approve_own(kafka::OwnPurpose::cordon, request));
    CO_TRY(const auto results,
           co_await broker.exchange.ask(kafka::ApiKey::incremental_alter_configs, body,
                                        kafka::decode_incremental_alter_configs, limit));
    for (const auto& result : results) {
        CO_TRY_VOID(kafka::check_error(result.error, result.message));
    }
    co_return Result<void>{};
}

// Asks those of the named brokers that serve, all at once. Returns the answers by name.
template <class T, class Ask>
std::map<std::string, Result<T>> ask_serving(const ActionContext& context,
                                             const std::vector<std::string>& names, Ask ask) {
    auto agents = broker_agents(context.cluster);
    std::erase_if(agents, [&](const BrokerAgent& agent) {
        const auto* const node = find_node(context.view, agent.name);
        return std::ranges::count(names, agent.name) == 0 || node == nullptr ||
               !takes_cordon_changes(context.view, *node);
    });
    AskedBrokers brokers(std::move(agents), kCordonAnswer);
    const auto asked = brokers.all();
    auto answers = brokers.ask_each<T>(asked, ask);
    std::map<std::string, Result<T>> by_name;
    for (std::size_t i = 0; i < asked.size(); ++i) {
        by_name.emplace(asked[i]->agent.name, std::move(answers[i]));
    }
    return by_name;
}

auto change_cordons(const ActionContext& context, const Action& action, bool cordons) {
    return ask_serving<void>(context, action.nodes,
                             [cordons](AskedBroker& broker, kafka::CallLimit limit) {
                                 return write_cordon(broker, limit, cordons);
                             });
}

// Without a cordon, the drain only repeats more often, so a failure does not stop the operation.
Result<ActionReport> cordon_brokers(const ActionContext& context, const Operation& /*operation*/,
                                    const Action& action) {
    ActionReport report;
    for (const auto& [name, done] : change_cordons(context, action, true)) {
        report.notes.push_back(
            done ? fmt::format("cordoned {}, so that it gets no new partitions", name)
                 : fmt::format("could not cordon {}: {}", name, done.error().message));
    }
    return report;
}

Result<ActionReport> uncordon_brokers(const ActionContext& context, const Operation& /*operation*/,
                                      const Action& action) {
    ActionReport report;
    for (const auto& [name, done] : change_cordons(context, action, false)) {
        TRY_VOID(in_context(done, name));
        report.items.push_back(name);
    }
    return report;
}

}  // namespace

std::vector<ActionRow> cordon_actions() {
    return {{kCordonBrokers, cordon_brokers}, {kUncordonBrokers, uncordon_brokers}};
}

std::vector<std::string> brokers_to_cordon(const ActionContext& context,
                                           const std::vector<std::string>& leaving) {
    std::vector<std::string> names;
    for (const auto& [name, state] : ask_serving<CordonState>(context, leaving, read_cordon)) {
        if (state == CordonState::none) {
            names.push_back(name);
        }
    }
    return names;
}

}  // namespace ballast::coordinator
