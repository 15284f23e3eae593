// roll and operations.
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "common/base/text.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/operations/operation_pages.hpp"
#include "coordinator/cli/operations/operation_show.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

// "roll-12".
bool is_operation(std::string_view id) {
    return !id.empty() && std::ranges::all_of(id, [](char letter) {
        return letter == '-' || is_digit(letter) || (letter >= 'a' && letter <= 'z');
    });
}

// The one that is not over, else the last one.
Result<std::string> find_id(const Coordinator& coordinator, const std::string& given) {
    if (!given.empty()) {
        return is_operation(given)
                   ? Result<std::string>(given)
                   : fail(ErrorKind::not_found, fmt::format("there is no operation {}", given));
    }
    TRY(const auto answer, ask_coordinator(coordinator, {.target = "/v1/operations"}));
    const auto& operations = answer["operations"];
    if (operations.empty()) {
        return fail(ErrorKind::not_found, "no operation has run on this cluster yet");
    }
    return operations[0]["id"].asString();  // only the newest can be one that is not over
}

Json::Value operation_request(const RollOptions& options) {
    auto request = plan_request(options.plan);
    request["reason"] = options.reason;
    request["progress_deadline_seconds"] = static_cast<Json::Int64>(
        std::chrono::ceil<std::chrono::seconds>(options.progress_deadline).count());
    request["supersede"] = options.supersede;
    return request;
}

int begin(const RollOptions& options, const Coordinator& coordinator, Terminal& terminal) {
    const auto operation = begin_operation(coordinator, operation_request(options), terminal);
    if (!operation) {
        return report_not_begun(operation.error(), terminal);
    }
    return follow_operation(coordinator, *operation, options.wait, options.plan.output,
                            options.deadline, terminal);
}

}  // namespace

int run_roll(const RollOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    if (options.dry_run) {
        return run_plan_roll(options.plan, choice, terminal);
    }
    const auto nodes = find_nodes_of(choice, options.plan.nodes, options.plan.role);
    const auto coordinator = nodes ? coordinator_of(choice) : std::unexpected(nodes.error());
    return coordinator ? begin(options, *coordinator, terminal)
                       : report_error(terminal, coordinator.error());
}

int run_operation(const OperationOptions& options, const ClusterChoice& choice,
                  Terminal& terminal) {
    const auto coordinator = coordinator_of(choice);
    if (!coordinator) {
        return report_error(terminal, coordinator.error());
    }
    if (options.verb == "list") {
        const auto answer = ask_coordinator(*coordinator, {.target = "/v1/operations"});
        if (!answer) {
            return report_error(terminal, answer.error());
        }
        print(*answer, options.output, operation_list_page, terminal);
        return kExitDone;
    }
    const auto id = find_id(*coordinator, options.id);
    if (!id) {
        return report_error(terminal, id.error());
    }
    if (options.verb == "watch") {
        return show_operation(*coordinator, *id, options.output, Told::each_change,
                              options.deadline, terminal);
    }
    const bool looks = options.verb == "show" || options.verb == "explain";
    http::ClientRequest request{.target = "/v1/operations/" + *id};
    if (!looks) {
        request.method = "POST";
        request.target += "/" + options.verb;
        request.body = "{}";
    }
    const auto operation = ask_coordinator(*coordinator, std::move(request));
    if (!operation) {
        return report_error(terminal, operation.error());
    }
    if (options.verb == "pause" && (*operation)["state"] == "PAUSING" &&
        operation->isMember("moves")) {
        terminal.write_error(
            "note: partitions that are already being copied finish first; to abort them and move "
            "the finished ones back, run `ballast operations cancel`\n");
    }
    if (!looks) {
        return follow_operation(*coordinator, *operation, options.wait, options.output,
                                options.deadline, terminal,
                                options.verb == "pause"    ? "PAUSED"
                                : options.verb == "cancel" ? "CANCELLED"
                                                           : "DONE");
    }
    print(*operation, options.output, options.verb == "show" ? operation_page : operation_story,
          terminal);
    return kExitDone;
}

}  // namespace ballast::cli
