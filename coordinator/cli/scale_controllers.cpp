#include "coordinator/cli/scale_controllers.hpp"

#include <fmt/format.h>

#include "common/text.hpp"
#include "coordinator/cli/cluster/exit_codes.hpp"
#include "coordinator/cli/node_count.hpp"
#include "coordinator/cli/operation_show.hpp"

namespace ballast::cli {

int change_votes(const char* kind, const std::vector<std::string>& nodes,
                 const ClusterChoice& choice, Terminal& terminal) {
    Json::Value request;
    request["kind"] = kind;
    request["progress_deadline_seconds"] = 300;  // a copy of all metadata included
    for (const auto& node : nodes) {
        request["nodes"].append(node);
    }
    return run_operation(request, choice, terminal);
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
            "note: Kafka keeps a removed controller registered with its version. A later `ballast "
            "upgrade finalize` needs it back for a moment\n");
    }
    if (options.dry_run) {
        terminal.write(
            changing.empty()
                ? fmt::format("there are {} controllers already\n", present)
                : fmt::format("{} would {}, one by one\n", join(changing, ", "),
                              shrinks ? "give up their votes and end" : "start and get votes"));
        return kExitDone;
    }

    if (shrinks) {
        const int code = change_votes("remove-votes", changing, choice, terminal);
        return code == kExitDone ? remove_nodes(wanted, folder, terminal) : code;
    }
    // All of them: a command that was broken off may have left any without a vote.
    const int code = add_nodes(wanted, folder, terminal);
    return code == kExitDone ? change_votes("add-votes", wanted.joining({}), choice, terminal)
                             : code;
}

}  // namespace ballast::cli
