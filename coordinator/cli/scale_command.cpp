#include "coordinator/cli/scale_command.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/document/migration.hpp"
#include "common/roles.hpp"
#include "common/text.hpp"
#include "coordinator/cli/balance_requests.hpp"
#include "coordinator/cli/cluster/cluster_index.hpp"
#include "coordinator/cli/cluster/exit_codes.hpp"
#include "coordinator/cli/cluster/helm_release.hpp"
#include "coordinator/cli/cluster/node_layout.hpp"
#include "coordinator/cli/commands.hpp"
#include "coordinator/cli/coordinator_questions.hpp"
#include "coordinator/cli/errors.hpp"
#include "coordinator/cli/node_count.hpp"
#include "coordinator/cli/scale_controllers.hpp"
#include "coordinator/cli/scale_zookeeper.hpp"

namespace ballast::cli {
namespace {

int grow(const ScaleOptions& options, const ClusterChoice& choice, const ClusterFolder& folder,
         Terminal& terminal) {
    if (const int code = add_nodes(NodeCount::of(Role::kafka, options), folder, terminal);
        code != kExitDone) {
        return code;
    }
    if (!options.rebalance) {
        terminal.write("the new brokers have nothing yet: ballast rebalance\n");
        return kExitDone;
    }
    return fill_brokers(options, choice, terminal);
}

int shrink(const ScaleOptions& options, const ClusterChoice& choice, const ClusterFolder& folder,
           const std::vector<std::string>& leaving, Terminal& terminal) {
    terminal.write(fmt::format("first others take the replicas of {}\n", join(leaving, ", ")));
    // Whoever breaks off here runs it again: the operation goes on, and the brokers stay till then.
    if (const int code = empty_brokers(leaving, options, choice, terminal); code != kExitDone) {
        return code;
    }
    return remove_nodes(NodeCount::of(Role::kafka, options), folder, terminal);
}

int scale_brokers(const ScaleOptions& options, const ClusterChoice& choice,
                  const ClusterFolder& folder, const document::Document& document,
                  Terminal& terminal) {
    const int present = document.kafka.replicas;
    const auto wanted = NodeCount::of(Role::kafka, options);
    if (const auto joining = wanted.joining(document); options.dry_run && !joining.empty()) {
        const auto& first = joining.front();
        const auto& last = joining.back();
        terminal.write(fmt::format("{} would join, with an equal part of all replicas\n",
                                   first == last ? first : first + " to " + last));
        return kExitDone;
    }
    if (options.dry_run) {
        return plan_rebalance(request_without(wanted.leaving(document)), options.output, choice,
                              terminal);
    }
    // On machines it goes on with brokers that were installed after it was broken off.
    if (options.count == present && !is_on_machines(folder)) {
        terminal.write(fmt::format("there are {} brokers already\n", present));
        return kExitDone;
    }
    return options.count >= present
               ? grow(options, choice, folder, terminal)
               : shrink(options, choice, folder, wanted.leaving(document), terminal);
}

// A broker that votes on the metadata stays.
Result<void> check_voters(const document::Document& after, const ClusterFolder& folder) {
    TRY(const auto nodes, read_nodes(folder));
    for (const auto& node : nodes) {
        if (node.role == Role::kafka && !has_node(after, Role::kafka, node.id) &&
            node.quorum.has_controller(node.id)) {
            return fail(ErrorKind::refused,
                        fmt::format("{} is a controller, too, and these {} stay as they are",
                                    node.name, node.quorum.controllers.size()));
        }
    }
    return {};
}

Result<void> check_count(const ScaleOptions& options, Role role,
                         const document::Document& document) {
    const int present = replicas_of(document, role);
    if (role == Role::kafka) {
        return {};  // the plan of their replicas tells
    }
    if (is_migrating(document)) {
        return fail(ErrorKind::refused,
                    "not during a migration: first `ballast migrate finalize`, or `ballast migrate "
                    "revert`");
    }
    if (present == 0) {
        return fail(ErrorKind::refused,
                    role == Role::zookeeper ? "this cluster has no ZooKeeper"
                    : has_zookeeper(document)
                        ? "this cluster has ZooKeeper: `ballast migrate kraft` gives it controllers"
                        : "the controllers of this cluster are among its brokers, and stay as many "
                          "as it was born with");
    }
    const auto problems = document::check(with_replicas(document, role, options.count));
    return problems.empty() ? Result<void>()
                            : fail(ErrorKind::invalid, document::to_lines(problems));
}

Result<void> check_named(const ScaleOptions& options, Role role,
                         const document::Document& document) {
    const auto wanted = NodeCount::of(role, options);
    const auto leaving = wanted.leaving(document);
    if (!leaving.empty() && !wanted.joining(document).empty()) {
        return fail(ErrorKind::refused,
                    fmt::format("--remove names more than go where {} of {} stay", options.count,
                                replicas_of(document, role)));
    }
    for (const auto& name : options.remove) {
        if (std::ranges::find(leaving, name) == leaving.end()) {
            return fail(ErrorKind::refused,
                        role == Role::kafka
                            ? "--remove: there is no broker " + name
                            : fmt::format("{} stays, for the last ones go: {}", name,
                                          leaving.empty() ? "none" : join(leaving, ", ")));
        }
    }
    return {};
}

struct Scaled {
    ClusterFolder folder;
    document::Document document;
    Role role = Role::kafka;
};

Result<Scaled> what_is_scaled(const ScaleOptions& options, const ClusterChoice& choice) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    const bool has_machines = is_on_machines(folder);
    if (!has_machines) {
        TRY_VOID(check_is_local(folder, LocalCommand::scale));
    }
    TRY(const auto document,
        has_machines ? document_in_force(choice) : read_cluster_document(folder));
    const auto role = parse_role(options.role).value_or(Role::controller);  // "controllers"
    TRY_VOID(check_count(options, role, document));
    TRY_VOID(check_named(options, role, document));
    TRY_VOID(check_voters(NodeCount::of(role, options).applied_to(document), folder));
    return Scaled{folder, document, role};
}

}  // namespace

Result<void> check_scale(const ScaleOptions& options, const ClusterChoice& choice) {
    TRY(const auto scaled, what_is_scaled(options, choice));
    const auto leaving = NodeCount::of(scaled.role, options).leaving(scaled.document);
    if (scaled.role != Role::kafka || leaving.empty()) {
        return {};
    }
    TRY(const auto plan, ask_for_plan(request_without(leaving), choice));
    return plan["refused"].empty()
               ? Result<void>()
               : fail(ErrorKind::refused, plan["refused"][0]["message"].asString());
}

int run_scale(const ScaleOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto scaled = what_is_scaled(options, choice);
    if (!scaled) {
        return report_error(terminal, scaled.error());
    }
    constexpr ByRole<decltype(&scale_brokers)> kScalers{
        .kafka = scale_brokers, .zookeeper = scale_zookeeper, .controller = scale_controllers};
    return kScalers[scaled->role](options, choice, scaled->folder, scaled->document, terminal);
}

}  // namespace ballast::cli
