#include "coordinator/cli/node/agent_upgrade.hpp"

#include <json/value.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <string>

#include "common/agent_api/at_once.hpp"
#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/node/node_result.hpp"
#include "coordinator/cli/node/order_verdict.hpp"
#include "coordinator/cli/output/progress.hpp"

namespace ballast::cli {
namespace {

// The report of an agent that does not answer is empty.
std::vector<agent_api::NodeReport> present_reports(const ClusterFolder& folder,
                                                   const std::vector<NodeIdentity>& nodes) {
    std::vector<agent_api::NodeReport> reports;
    if (const auto agents = operator_agents(folder)) {
        for (const auto& report : agent_api::ask_nodes(*agents, nodes)) {
            reports.push_back(report.value_or(agent_api::NodeReport{}));
        }
    }
    reports.resize(nodes.size());
    return reports;
}

}  // namespace

SeveralNodes agent_upgrade_operation(const ClusterFolder& folder, const OrderRequest& request,
                                     const std::vector<NodeIdentity>& nodes, Terminal& terminal) {
    const auto body = api::write(api::AgentUpgradeRequest{
        .nodes = to_vector(nodes, &NodeIdentity::name),
        .binary = request.binary,
        .sha256 = request.sha256,
        .reason = request.reason,
        .progress_deadline_seconds =
            std::chrono::ceil<std::chrono::seconds>(request.timeout).count()});
    const auto line = [folder, nodes, before = present_reports(folder, nodes), &terminal](
                          const std::string& name, SteadyTime::duration took) {
        const auto place = static_cast<std::size_t>(
            std::ranges::find(nodes, name, &NodeIdentity::name) - nodes.begin());
        const auto after = present_reports(folder, {nodes.at(place)}).front();
        const auto change = describe_upgrade(before.at(place), after);
        record_node(terminal, {.name = name, .state = after.state, .message = change});
        return progress_line(terminal, name, Colour::green, "upgraded",
                             printable(change) + ", " + seconds_text(took));
    };
    // The timeout is per node. The extra time lets the coordinator report a stuck node first.
    constexpr std::chrono::seconds kOperationStarts{30};
    const auto most = request.timeout * std::ssize(nodes) + kOperationStarts;
    return {.request = body,
            .waiting = {.choice = request.wait, .deadline = {.timeout = most}},
            .line = line};
}

}  // namespace ballast::cli
