// scale kafka: more brokers, or fewer.
#include <fmt/format.h>

#include <algorithm>

#include "common/text.hpp"
#include "coordinator/cli/balance_requests.hpp"
#include "coordinator/cli/cluster/cluster_index.hpp"
#include "coordinator/cli/cluster/departure.hpp"
#include "coordinator/cli/cluster/document_offer.hpp"
#include "coordinator/cli/cluster/exit_codes.hpp"
#include "coordinator/cli/cluster/helm_release.hpp"
#include "coordinator/cli/cluster/node_layout.hpp"
#include "coordinator/cli/cluster/up.hpp"
#include "coordinator/cli/commands.hpp"
#include "coordinator/cli/errors.hpp"
#include "coordinator/cli/scale_machines.hpp"
#include "coordinator/cli/scale_zookeeper.hpp"

namespace ballast::cli {
namespace {

int grow(const ScaleOptions& options, const ClusterChoice& choice, const ClusterFolder& folder,
         Terminal& terminal) {
    UpOptions up{.name = {}, .brokers = options.count, .dir = folder.root, .grows = true};
    if (const int code = run_up(up, terminal); code != kExitDone) {
        return code;
    }
    offer_document(folder);
    if (!options.rebalance) {
        terminal.write("the new brokers have nothing yet: ballast rebalance\n");
        return kExitDone;
    }
    return fill_brokers(options, choice, terminal);
}

int shrink(const ScaleOptions& options, const ClusterChoice& choice, const ClusterFolder& folder,
           int present, Terminal& terminal) {
    const auto leaving = last_nodes(Role::kafka, options.count, present);
    terminal.write(fmt::format("first others take the replicas of {}\n", join(leaving, ", ")));
    // Whoever breaks off here runs it again: the operation goes on, and the brokers stay till then.
    if (const int code = empty_brokers(leaving, options, choice, terminal); code != kExitDone) {
        return code;
    }
    if (const int code =
            part_with(folder, Role::kafka, leaving, options.count, options.purge, terminal);
        code != kExitDone) {
        return code;
    }
    offer_document(folder);
    terminal.write(
        fmt::format("{} brokers are left; what the others had is {}\n", options.count,
                    options.purge ? "deleted" : "in " + (folder.root / "removed").string()));
    return kExitDone;
}

int scale_brokers(const ScaleOptions& options, const ClusterChoice& choice,
                  const ClusterFolder& folder, int present, bool has_machines, Terminal& terminal) {
    if (options.dry_run && options.count > present) {
        const auto first = node_name(Role::kafka, present);
        const auto last = node_name(Role::kafka, options.count - 1);
        terminal.write(fmt::format("{} would join, with an equal part of all replicas\n",
                                   first == last ? first : first + " to " + last));
        return kExitDone;
    }
    if (options.dry_run) {
        return plan_rebalance(request_without(last_nodes(Role::kafka, options.count, present)),
                              options.output, choice, terminal);
    }
    if (has_machines) {
        return scale_machines(options, choice, folder, present, terminal);
    }
    if (options.count == present) {
        terminal.write(fmt::format("there are {} brokers already\n", present));
        return kExitDone;
    }
    return options.count > present ? grow(options, choice, folder, terminal)
                                   : shrink(options, choice, folder, present, terminal);
}

// A broker that votes on the metadata stays.
Result<void> check_voters(const ScaleOptions& options, const ClusterFolder& folder) {
    if (options.role != "kafka") {
        return {};
    }
    TRY(const auto nodes, read_nodes(folder));
    for (const auto& node : nodes) {
        if (node.role == Role::kafka && node.id >= options.count &&
            node.quorum.has_controller(node.id)) {
            return fail(ErrorKind::refused,
                        fmt::format("{} is a controller, too, and these {} stay as they are",
                                    node.name, node.quorum.controllers.size()));
        }
    }
    return {};
}

Result<void> check_named(const ScaleOptions& options, const document::Document& document) {
    const bool are_brokers = options.role == "kafka";
    const auto role = are_brokers ? Role::kafka : Role::zookeeper;
    const int present = are_brokers ? document.kafka.replicas : document.zookeeper.replicas;
    const auto leaving = last_nodes(role, options.count, present);
    for (const auto& name : options.remove) {
        if (std::ranges::find(leaving, name) == leaving.end()) {
            return fail(ErrorKind::refused,
                        fmt::format("{} stays, for the last ones go: {}. `ballast rebalance "
                                    "--leave` empties any broker, `ballast node replace` gives it "
                                    "another disk",
                                    name, leaving.empty() ? "none" : join(leaving, ", ")));
        }
    }
    return {};
}

}  // namespace

int run_scale(const ScaleOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto folder = find_cluster(choice.name, choice.dir);
    if (!folder) {
        return report_error(terminal, folder.error());
    }
    const bool has_machines = is_on_machines(*folder);
    if (const auto local = check_is_local(*folder, LocalCommand::scale);
        !local && !(has_machines && options.role == "kafka")) {
        return report_error(terminal, local.error());
    }
    const auto document = read_cluster_document(*folder);
    if (!document) {
        return report_error(terminal, document.error());
    }
    if (const auto fits = check_named(options, *document); !fits) {
        return report_error(terminal, fits.error());
    }
    if (const auto fits = check_voters(options, *folder); !fits) {
        return report_error(terminal, fits.error());
    }
    return options.role == "kafka" ? scale_brokers(options, choice, *folder,
                                                   document->kafka.replicas, has_machines, terminal)
                                   : scale_zookeeper(options, choice, *folder, *document, terminal);
}

}  // namespace ballast::cli
