#include "coordinator/cli/scaling/scale_defaults.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "common/base/text.hpp"
#include "common/document/config_values.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

constexpr const char* kDefaultsOutdated = "DEFAULTS_OUTDATED";

// The coordinator brings the brokers' settings up to date before it reports drift.
Result<api::Health> health_with_settings(const ClusterChoice& choice) {
    TRY_VOID(ask(choice, {.target = "/v1/drift"}));
    return get<api::Health>(choice, "/v1/health");
}

void print_topics_with_few_replicas(const ClusterChoice& choice, Terminal& terminal) {
    constexpr std::size_t kShownTopics = 10;
    const auto document = document_in_force(choice);
    const auto cluster = direct_cluster(choice);
    const auto topics = cluster ? TopicClient(broker_agents(*cluster), {}).list()
                                : std::unexpected(cluster.error());
    if (!document || !topics) {
        return;
    }
    const int factor = document::replication_of(document->kafka).factor;
    std::vector<std::string> names;
    for (const auto& topic : *topics) {
        if (topic.name != kafka::kCanaryTopic && !topic.partitions.empty() &&
            kafka::replica_count(topic) < factor) {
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

void print_defaults_advice(const ClusterChoice& choice, Terminal& terminal) {
    const auto health = health_with_settings(choice);
    if (!health) {
        print_warning(terminal, fmt::format("nodes may need a restart for the new default "
                                            "replication factor; see `ballast health` ({})",
                                            health.error().message));
        return;
    }
    print_topics_with_few_replicas(choice, terminal);
    for (const auto* const code : {kDefaultsOutdated, "MIN_ISR_HELD"}) {
        const auto finding = std::ranges::find(health->findings, code, &api::Finding::code);
        if (finding != health->findings.end()) {
            terminal.write(terminal.suggested(
                fmt::format("action needed: {}\n  {}\n", finding->message, finding->next_step)));
        }
    }
}

}  // namespace ballast::cli
