#include "coordinator/cli/up/next_up.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/base/display_width.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/kafka_home.hpp"
#include "coordinator/platform/local/preflight.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

// As the preflight of `up` finds them without flags.
std::vector<std::string> look_at_machine(const ClusterFolder& folder, const ClusterRecord& record) {
    const auto document = read_cluster_document(folder);
    if (!document) {
        return {document.error().message};
    }
    std::vector<std::string> missing;
    const auto folders = user_folders();
    const auto kafka = find_kafka_home(
        document->kafka.version, {{}, record.kafka_home, folders ? folders->cache : folder.root});
    if (!kafka) {
        missing.push_back(kafka.error().message);
    }
    for (const auto* jvm : {&document->kafka.jvm, &document->zookeeper.jvm}) {
        const auto java = find_java({{}, jvm->home, record.java_home});
        if (!java) {
            missing.push_back(java.error().message);
            continue;
        }
        for (const auto& finding : judge_java(*java, document->kafka.version)) {
            if (finding.fatal) {
                missing.push_back(finding.message);
            }
        }
    }
    const auto repeated = std::ranges::unique(missing);
    missing.erase(repeated.begin(), repeated.end());
    return missing;
}

}  // namespace

std::string held_next_start(const agent_api::NodeReport& report) {
    if (!report.next_start) {
        return {};
    }
    const auto& [code, reason, next_step, restart_helps] = *report.next_start;
    return printable(fmt::format("{} would fail to start again: {}: {}{}{}", report.name, code,
                                 reason, next_step.empty() ? "" : "; ", next_step));
}

std::vector<std::string> obstacles_to_next_up(const ClusterFolder& folder,
                                              const ClusterRecord& record,
                                              const std::vector<NodeIdentity>& running) {
    auto obstacles = look_at_machine(folder, record);
    const auto agents = agents_of(folder);
    if (!agents) {
        return obstacles;  // `down` stops such a cluster by signal
    }
    for (const auto& report : agent_api::ask_nodes(*agents, running)) {
        if (report && report->next_start) {
            obstacles.push_back(held_next_start(*report));
        }
    }
    return obstacles;
}

}  // namespace ballast::cli
