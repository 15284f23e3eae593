#include "coordinator/cli/scaling/scale_defaults.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "common/agent_api/at_once.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/config_values.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/operations/operation_show.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/roll_commands.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/topics/topic_access.hpp"

namespace ballast::cli {
namespace {

constexpr const char* kDefaultsOutdated = "DEFAULTS_OUTDATED";
// Scaling restarts the coordinator.
constexpr std::chrono::seconds kCoordinatorIsBack{30};

// Null if there is none.
Json::Value health_finding(const Json::Value& health, std::string_view code) {
    for (const auto& finding : health["findings"]) {
        if (finding["code"].asString() == code) {
            return finding;
        }
    }
    return {};
}

// The coordinator brings the brokers' settings up to date before it reports drift.
Result<Json::Value> health_with_settings(const Coordinator& coordinator) {
    Result<Json::Value> health;
    repeat_until(kCoordinatorIsBack, [&] {
        health = ask_coordinator(coordinator, {.target = "/v1/health?catch_up=true"});
        return health && (*health)["verdict"] != "UNKNOWN";
    });
    if (!health) {
        return health;
    }
    TRY_VOID(ask_coordinator(coordinator, {.target = "/v1/drift"}));
    return ask_coordinator(coordinator, {.target = "/v1/health"});
}

Result<std::vector<std::string>> nodes_of_older_revisions(const Coordinator& coordinator,
                                                          const ClusterFolder& folder) {
    TRY(const auto present, present_document(coordinator));
    TRY(const auto agents, agents_of(folder));
    TRY(auto nodes, read_nodes(folder));
    std::erase_if(nodes, [](const NodeIdentity& node) { return !runs_kafka(node.role); });
    const auto reports = agent_api::ask_each<agent_api::NodeReport>(
        agents, nodes, [&](agent_api::Agent& agent, std::size_t index) {
            return agent_api::ask_node(agent, nodes[index], agent_api::kAnswerLimit);
        });
    const auto revision = document::revision(present.document);
    std::vector<std::string> names;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        if (reports[i] && reports[i]->config_revision != revision) {
            names.push_back(nodes[i].name);
        }
    }
    return names;
}

// The coordinator refuses a roll that would make a partition or the quorum unavailable.
Result<Json::Value> begin_roll_for_defaults(int brokers, const Coordinator& coordinator,
                                            const ClusterFolder& folder, Terminal& terminal) {
    TRY(const auto nodes, nodes_of_older_revisions(coordinator, folder));
    if (nodes.empty()) {
        return fail(ErrorKind::unreachable, "their agents do not answer");
    }
    auto request = plan_request({.role = "all", .nodes = nodes, .max_parallel = 1});
    request["reason"] = fmt::format("scale kafka {}: new replication defaults", brokers);
    return begin_operation(coordinator, request, terminal);
}

void print_topics_with_few_replicas(const ClusterChoice& choice, Terminal& terminal) {
    constexpr std::size_t kShownTopics = 10;
    const auto document = document_in_force(choice);
    auto client = open_topic_client(choice);
    const auto topics = client ? client->list() : std::unexpected(client.error());
    if (!document || !topics) {
        return;
    }
    const int factor = document::replication_of(document->kafka).factor;
    std::vector<std::string> names;
    for (const auto& topic : *topics) {
        if (topic.name != kafka::kCanaryTopic && !topic.partitions.empty() &&
            std::ssize(topic.partitions.front().replicas) < factor) {
            names.push_back(topic.name);
        }
    }
    if (names.empty()) {
        return;
    }
    const auto more = names.size() - std::min(names.size(), kShownTopics);
    names.resize(names.size() - more);
    terminal.write(terminal.suggested(fmt::format(
        "action needed: existing topics keep their replication factor, and these have fewer than "
        "{0} replicas: {1}{2}\n  ballast rebalance --topic NAME --replication-factor {0}\n",
        factor, join(names, ", "), more == 0 ? "" : fmt::format(" and {} more", more))));
}

}  // namespace

int update_defaults(int brokers, const ClusterFolder& folder, const Deadline& deadline,
                    Terminal& terminal) {
    const ClusterChoice choice{.dir = folder.root};
    const auto coordinator = coordinator_of(choice);
    if (!coordinator) {
        return report_error(terminal, coordinator.error());
    }
    auto health = health_with_settings(*coordinator);
    if (health && !health_finding(*health, kDefaultsOutdated).isNull()) {
        const auto roll = begin_roll_for_defaults(brokers, *coordinator, folder, terminal);
        if (roll) {
            terminal.write("restarting the nodes that have the old replication defaults:\n");
            if (const int code = show_operation(*coordinator, (*roll)["id"].asString(),
                                                OutputFormat::text, Told::end, deadline, terminal);
                code != kExitDone) {
                return code;
            }
            health = health_with_settings(*coordinator);
        } else {
            terminal.write(fmt::format(
                "the nodes that have the old replication defaults were not restarted: {}\n",
                roll.error().message));
        }
    }
    if (!health) {
        print_warning(terminal, fmt::format("nodes may need a restart for the new default "
                                            "replication factor; see `ballast health` ({})",
                                            health.error().message));
        return kExitDone;
    }
    print_topics_with_few_replicas(choice, terminal);
    for (const auto* const code : {kDefaultsOutdated, "MIN_ISR_HELD"}) {
        if (const auto finding = health_finding(*health, code); !finding.isNull()) {
            terminal.write(terminal.suggested(fmt::format("action needed: {}\n  {}\n",
                                                          finding["message"].asString(),
                                                          finding["next_step"].asString())));
        }
    }
    return kExitDone;
}

std::optional<int> pending_replication_factor(const ClusterChoice& choice) {
    const auto coordinator = coordinator_of(choice);
    const auto health = coordinator ? ask_coordinator(*coordinator, {.target = "/v1/health"},
                                                      std::chrono::seconds{2})
                                    : std::unexpected(coordinator.error());
    if (!health || health_finding(*health, kDefaultsOutdated).isNull()) {
        return std::nullopt;
    }
    const auto present = present_document(*coordinator);
    if (!present || present->document.kafka.config.contains("default.replication.factor")) {
        return std::nullopt;
    }
    return document::replication_of(present->document.kafka).factor;
}

}  // namespace ballast::cli
