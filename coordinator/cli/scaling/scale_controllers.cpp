#include "coordinator/cli/scaling/scale_controllers.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "coordinator/cli/operations/operation_show.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/scaling/node_count.hpp"

namespace ballast::cli {

int change_votes(const char* kind, const std::vector<std::string>& nodes,
                 const ClusterChoice& choice, Terminal& terminal, const Deadline& deadline) {
    Json::Value request;
    request["kind"] = kind;
    request["progress_deadline_seconds"] = 300;  // a copy of all metadata included
    for (const auto& node : nodes) {
        request["nodes"].append(node);
    }
    return run_operation(request, choice, deadline, terminal);
}

int scale_controllers(const ScaleOptions& options, const ClusterChoice& choice,
                      const ClusterFolder& folder, const document::Document& document,
                      Terminal& terminal) {
    const int present = document.controllers.replicas;
    const bool shrinks = options.count < present;
    const auto wanted = NodeCount::of(Role::controller, options);
    const auto changing = shrinks ? wanted.leaving(document) : wanted.joining(document);
    if (shrinks) {
        terminal.write(
            "note: Kafka keeps a removed controller registered with its Kafka version. To run "
            "`ballast upgrade finalize` after a later upgrade, you must add that controller back "
            "temporarily\n");
    }
    if (options.dry_run) {
        terminal.write(changing.empty()
                           ? fmt::format("the cluster already has {} controllers\n", present)
                           : fmt::format("{} would {}, one at a time\n", join(changing, ", "),
                                         shrinks ? "be removed from the quorum and stopped"
                                                 : "be started and added to the quorum as voters"));
        return kExitDone;
    }

    if (shrinks) {
        const int code = change_votes("remove-votes", changing, choice, terminal,
                                      options.deadline.followed_by(kRunAgain));
        return code == kExitDone ? remove_nodes(wanted, folder, terminal) : code;
    }
    // All of them: a command that was broken off may have left any without a vote.
    const int code = add_nodes(wanted, folder, terminal);
    return code == kExitDone
               ? change_votes("add-votes", wanted.joining({}), choice, terminal, options.deadline)
               : code;
}

}  // namespace ballast::cli
