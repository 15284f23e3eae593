#include "coordinator/upkeep/outdated_defaults.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/advice.hpp"
#include "common/base/collect.hpp"
#include "common/base/text.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kDefaultFactor = "default.replication.factor";
constexpr std::array kFactorKeys{kDefaultFactor, "offsets.topic.replication.factor",
                                 "transaction.state.log.replication.factor",
                                 "share.coordinator.state.topic.replication.factor"};

// The first factor that the user has not set and that does not fit; else the fitting one.
int running_factor(const BrokerConfigs& broker, const document::Kafka& kafka, int fitting) {
    for (const std::string key : kFactorKeys) {
        const auto entry = std::ranges::find(broker.entries, key, &kafka::ConfigEntry::name);
        if (entry == broker.entries.end() || kafka.config.contains(key)) {
            continue;
        }
        // KRaft brokers that are not controllers do not have this key in their file.
        if (key == kDefaultFactor && entry->source != kafka::ConfigSource::static_broker) {
            continue;
        }
        const auto factor = parse_integer(entry->value.value_or("")).value_or(fitting);
        if (factor != fitting && factor >= 1 && factor <= 3) {
            return static_cast<int>(factor);
        }
    }
    return fitting;
}

Notice outdated_notice(const std::vector<OutdatedDefaults::Node>& nodes, int fitting) {
    const auto names = to_vector(nodes, &OutdatedDefaults::Node::name);
    const int running = nodes.front().factor;
    return {.code = "DEFAULTS_OUTDATED",
            .message = fmt::format(
                "{} still run{} with a default replication factor of {} instead of {}: internal "
                "topics and topics that clients create without a replication factor {}",
                join(names, ", "), names.size() == 1 ? "s" : "", running, fitting,
                running < fitting ? "can get too few replicas" : "may fail to be created"),
            .next_step = fmt::format("ballast roll --node {} (add {} if the "
                                     "restart is refused and a short outage is acceptable)",
                                     join(names, " --node "), flag_for(Risk::unavailable))};
}

}  // namespace

std::vector<std::string> replication_factor_keys() {
    return {kFactorKeys.begin(), kFactorKeys.end()};
}

OutdatedDefaults find_outdated_defaults(const SettingsFacts& facts) {
    const auto& kafka = facts.document.kafka;
    const int fitting = std::clamp(broker_count(kafka), 1, 3);
    OutdatedDefaults out;
    auto factors = facts.record.controller_factors;
    for (const auto& broker : facts.brokers) {
        const int factor = running_factor(broker, kafka, fitting);
        factors.try_emplace(broker.revision, factor);
        if (factor != fitting) {
            out.nodes.push_back({.name = broker.node, .factor = factor});
        }
    }
    factors[facts.revision] = fitting;
    for (const auto& node : facts.view.nodes) {
        if (node.role != Role::controller || kafka.config.contains(kDefaultFactor)) {
            continue;
        }
        if (!node.heard) {  // it may run with any of the recorded revisions
            out.controller_factors.insert(facts.record.controller_factors.begin(),
                                          facts.record.controller_factors.end());
        } else if (const auto known = factors.find(node.config_revision); known != factors.end()) {
            out.controller_factors.insert(*known);
            if (known->second != fitting) {
                out.nodes.push_back({.name = node.name, .factor = known->second});
            }
        }
    }
    if (!out.nodes.empty()) {
        out.notice = outdated_notice(out.nodes, fitting);
    }
    return out;
}

}  // namespace ballast::coordinator
