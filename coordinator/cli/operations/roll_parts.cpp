#include "coordinator/cli/operations/roll_parts.hpp"

#include <algorithm>

#include "common/base/json.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/platform/attached/attachment.hpp"

namespace ballast::cli {

Result<api::Plan> ask_roll_plan(const api::RollRequest& request, const ClusterChoice& choice) {
    constexpr std::chrono::seconds kReadsAllTopics{60};
    TRY(const auto coordinator, coordinator_of(choice));
    const http::ClientRequest question{.method = "POST",
                                       .target = "/v1/plan",
                                       .body = to_json(api::write(request)),
                                       .only_reads = true};
    return api::read<api::Plan>(request.kafka_version.is_set()
                                    ? ask_coordinator(coordinator, question, kReadsAllTopics)
                                    : ask_coordinator(coordinator, question));
}

int plan_exit_code(const api::Plan& plan) {
    return plan.refused.empty()                                        ? kExitDone
           : std::ranges::all_of(plan.refused, &api::Blocker::unknown) ? kExitUnreachable
                                                                       : kExitRefused;
}

Result<void> check_restart_command(const ClusterFolder& folder,
                                   const std::vector<std::string>& command,
                                   const std::vector<std::string>& chosen,
                                   const std::string& role) {
    TRY(const auto members, read_nodes(folder));
    const auto reasons = coordinator::ambiguous_restarts(command, members);
    for (const auto& node : members) {
        const bool is_chosen = chosen.empty() ? role == "all" || role == to_string(node.role)
                                              : std::ranges::count(chosen, node.name) > 0;
        if (is_chosen && reasons.contains(node.name)) {
            return fail(ErrorKind::refused, reasons.at(node.name), kAmbiguousCommand);
        }
    }
    return {};
}

}  // namespace ballast::cli
