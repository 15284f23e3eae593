#include "coordinator/cli/operations/roll_parts.hpp"

#include <algorithm>

#include "common/base/json.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/platform/attached/attachment.hpp"

namespace ballast::cli {

Result<Json::Value> ask_roll_plan(const Json::Value& request, const ClusterChoice& choice) {
    constexpr std::chrono::seconds kReadsAllTopics{60};
    TRY(const auto coordinator, coordinator_of(choice));
    const http::ClientRequest question{
        .method = "POST", .target = "/v1/plan", .body = to_json(request), .only_reads = true};
    return request.isMember("kafka_version")
               ? ask_coordinator(coordinator, question, kReadsAllTopics)
               : ask_coordinator(coordinator, question);
}

int plan_exit_code(const Json::Value& plan) {
    const auto& refused = plan["refused"];
    const bool is_known = std::ranges::any_of(
        refused, [](const Json::Value& blocker) { return !blocker["unknown"].asBool(); });
    return refused.empty() ? kExitDone : is_known ? kExitRefused : kExitUnreachable;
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
