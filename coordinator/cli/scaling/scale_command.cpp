#include "coordinator/cli/scaling/scale_command.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/migration.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/install/machine_departures.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/scaling/balance_requests.hpp"
#include "coordinator/cli/scaling/broker_removal.hpp"
#include "coordinator/cli/scaling/node_count.hpp"
#include "coordinator/cli/scaling/scale_controllers.hpp"
#include "coordinator/cli/scaling/scale_defaults.hpp"
#include "coordinator/cli/scaling/scale_zookeeper.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/platform/local/processes.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

// From this number of brokers on, the default replication factors no longer change.
constexpr int kFullReplication = 3;

bool is_on_this_machine(const ClusterFolder& folder) {
    return !is_on_machines(folder) && !read_release(folder).value_or(std::nullopt);
}

int grow(const ScaleOptions& options, const ClusterChoice& choice, const ClusterFolder& folder,
         int present, Terminal& terminal) {
    const std::string rebalance =
        options.rebalance ? "run `ballast rebalance` to move replicas to the new brokers" : "";
    if (const int code = add_nodes(NodeCount::of(Role::kafka, options), folder, terminal);
        code != kExitDone) {
        // The next run cannot tell a new broker that has started meanwhile from an old one.
        const bool may_finish_starting =
            code == kExitTimedOut && options.rebalance && !is_on_machines(folder);
        terminal.write_error(terminal.suggested(
            fmt::format("to continue, run `ballast scale kafka {}` again{}\n", options.count,
                        may_finish_starting ? ", then " + rebalance : "")));
        return code;
    }
    // A command that resumes does not know how many brokers there were.
    if (present < kFullReplication || present == options.count) {
        if (const int code = update_defaults(options.count, folder,
                                             options.deadline.followed_by(rebalance), terminal);
            code != kExitDone) {
            return code;
        }
    }
    if (!options.rebalance) {
        terminal.write(
            "the new brokers have no replicas yet; to move some to them, run `ballast "
            "rebalance`\n");
        return kExitDone;
    }
    return fill_brokers(options, choice, terminal);
}

// A topic created between the last reassignment and the stop can have replicas on those brokers.
int shrink(const ScaleOptions& options, const ClusterChoice& choice, const ClusterFolder& folder,
           const document::Document& document, Terminal& terminal) {
    constexpr int kMostAttempts = 3;
    const auto wanted = NodeCount::of(Role::kafka, options);
    const auto leaving = wanted.leaving(document);
    for (int attempt = 1;; ++attempt) {
        terminal.write(fmt::format("reassigning the replicas of {} to the remaining brokers\n",
                                   join(leaving, ", ")));
        // Whoever breaks off here runs it again: the operation goes on, and the brokers stay.
        if (const int code = empty_brokers(leaving, options, choice, terminal); code != kExitDone) {
            return code;
        }
        bool got_replicas = false;
        const int code = remove_nodes(wanted, folder, terminal, [&] {
            auto released =
                release_stopped_brokers(document, wanted.applied_to(document), choice, terminal);
            got_replicas = !released && released.error().code == kBrokerNotEmpty;
            return released;
        });
        if (!got_replicas) {
            return code == kExitDone && options.count < kFullReplication &&
                           is_on_this_machine(folder)
                       ? update_defaults(options.count, folder, options.deadline, terminal)
                       : code;
        }
        terminal.write("starting the stopped brokers again\n");
        const int started =
            add_nodes({.role = Role::kafka, .count = document.kafka.replicas}, folder, terminal);
        if (started != kExitDone || attempt == kMostAttempts) {
            return code;
        }
    }
}

// An interrupted `scale` leaves stopped brokers without partitions beside others that run. An empty
// broker that runs may have been emptied on purpose.
bool has_unfinished_brokers(const ClusterFolder& folder, const document::Document& document) {
    SystemProcesses processes;
    bool any_runs = false;
    bool any_empty_is_stopped = false;
    for (const int id : ids_of(document, Role::kafka)) {
        const auto node = folder.node(node_name(Role::kafka, id));
        const bool runs = processes.find_init(node).state != InitFact::State::none;
        const bool is_empty = partitions_on(node, document).empty();
        any_runs = any_runs || runs;
        any_empty_is_stopped = any_empty_is_stopped || (is_empty && !runs);
    }
    return any_runs && any_empty_is_stopped;
}

void report_nothing_to_scale(const document::Document& document, const ClusterChoice& choice,
                             Terminal& terminal) {
    const auto unused = unused_brokers(document, choice);
    terminal.write(
        unused && !unused->empty()
            ? fmt::format(
                  "there are no replicas on {}; to move some there, run `ballast rebalance`\n",
                  join(*unused, ", "))
            : "there is nothing to do\n");
}

int scale_brokers(const ScaleOptions& options, const ClusterChoice& choice,
                  const ClusterFolder& folder, const document::Document& document,
                  Terminal& terminal) {
    const int present = document.kafka.replicas;
    const auto wanted = NodeCount::of(Role::kafka, options);
    if (const auto joining = wanted.joining(document); options.dry_run && !joining.empty()) {
        const auto& first = joining.front();
        const auto& last = joining.back();
        terminal.write(fmt::format(
            "{} would join the cluster{}\n", first == last ? first : first + " to " + last,
            options.rebalance ? ", and the replicas would be rebalanced" : ""));
        if (present < kFullReplication) {
            terminal.write(
                "the default replication factor would increase, and the other nodes would be "
                "restarted to apply it if that is safe\n");
        }
        return kExitDone;
    }
    // On machines it goes on with brokers that were installed after it was broken off.
    if (options.count == present && !is_on_machines(folder)) {
        terminal.write(fmt::format("the cluster already has {} brokers\n", present));
        if (!is_on_this_machine(folder) || !has_unfinished_brokers(folder, document)) {
            report_nothing_to_scale(document, choice, terminal);
            return kExitDone;
        }
        terminal.write(fmt::format(
            "some of them are stopped and have no partitions; {}\n",
            options.dry_run ? "the scale-out would be resumed" : "resuming the scale-out"));
        if (options.dry_run) {
            return kExitDone;
        }
    }
    if (options.dry_run) {
        const auto leaving = wanted.leaving(document);
        if (!leaving.empty()) {
            terminal.write(fmt::format("{} would be drained and removed\n", join(leaving, ", ")));
        }
        return plan_rebalance(request_without(leaving), OutputFormat::text, choice, terminal);
    }
    return options.count >= present ? grow(options, choice, folder, present, terminal)
                                    : shrink(options, choice, folder, document, terminal);
}

// A broker that votes on the metadata stays.
Result<void> check_voters(const document::Document& after, const ClusterFolder& folder) {
    TRY(const auto nodes, read_nodes(folder));
    for (const auto& node : nodes) {
        if (node.role == Role::kafka && !has_node(after, Role::kafka, node.id) &&
            node.quorum.has_controller(node.id)) {
            return fail(ErrorKind::refused,
                        fmt::format("cannot remove {}: it is one of the {} KRaft controllers, and "
                                    "the quorum cannot be resized in combined mode",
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
                    "cannot scale ZooKeeper or the controllers during a migration to KRaft; run "
                    "`ballast migrate finalize` or `ballast migrate revert` first");
    }
    if (present == 0) {
        return fail(
            ErrorKind::refused,
            role == Role::zookeeper   ? "cannot scale ZooKeeper: this cluster runs in KRaft mode"
            : has_zookeeper(document) ? "cannot scale the controllers: this cluster uses "
                                        "ZooKeeper; `ballast migrate kraft` migrates it to KRaft"
                                      : "cannot scale the controllers: in KRaft combined mode, "
                                        "their number is fixed when the cluster is created");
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
                    fmt::format("--remove names too many nodes: {} of the current {} must remain",
                                options.count, replicas_of(document, role)));
    }
    for (const auto& name : options.remove) {
        if (std::ranges::find(leaving, name) == leaving.end()) {
            return fail(ErrorKind::refused,
                        role == Role::kafka
                            ? "--remove: there is no broker " + name
                            : fmt::format("cannot remove {}: only the nodes with the highest IDs "
                                          "can be removed (in this case: {})",
                                          name, leaving.empty() ? "none" : join(leaving, ", ")));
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
    if (const auto throttle = parse_throttle(options.throttle); !throttle) {
        return std::unexpected(throttle.error());
    }
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    const bool has_machines = is_on_machines(folder);
    if (!has_machines) {
        TRY_VOID(check_is_local(folder, LocalCommand::scale));
    } else if (std::error_code ignored;
               !options.hosts.empty() && !std::filesystem::exists(options.hosts, ignored)) {
        // A scale-in reads this file only after it has drained the brokers.
        return fail(ErrorKind::not_found, "--hosts: there is no file " + options.hosts.string());
    }
    TRY(const auto document,
        has_machines ? document_in_force(choice) : read_cluster_document(folder));
    const auto role = parse_role(options.role).value_or(Role::controller);  // "controllers"
    TRY_VOID(check_count(options, role, document));
    TRY_VOID(check_named(options, role, document));
    TRY_VOID(check_voters(NodeCount::of(role, options).applied_to(document), folder));
    if (!options.dry_run) {
        TRY_VOID(check_members_may_change(role, choice));
    }
    return Scaled{folder, document, role};
}

void describe_scale(const ScaleOptions& options, const Scaled& scaled, Terminal& terminal) {
    const auto wanted = NodeCount::of(scaled.role, options);
    auto& result = terminal.result();
    result["role"] = options.role;
    result["replicas_before"] = replicas_of(scaled.document, scaled.role);
    result["replicas"] = options.count;
    result["joining"] = text_array(wanted.joining(scaled.document));
    result["leaving"] = text_array(wanted.leaving(scaled.document));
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
    terminal.collect_result();
    start_operation_result(options.dry_run, terminal);
    const auto scaled = what_is_scaled(options, choice);
    if (!scaled) {
        return report_error(terminal, scaled.error());
    }
    constexpr ByRole<decltype(&scale_brokers)> kScalers{
        .kafka = scale_brokers, .zookeeper = scale_zookeeper, .controller = scale_controllers};
    describe_scale(options, *scaled, terminal);
    const int code =
        kScalers[scaled->role](options, choice, scaled->folder, scaled->document, terminal);
    if (is_structured(options.output)) {
        flatten_operation_result(terminal);
    }
    return code;
}

namespace {

int run_scale_command(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const ScaleOptions options{
        .role = read.all_arguments().front(),
        .count = static_cast<int>(parse_integer(read.all_arguments().back()).value_or(0)),
        .throttle = read.text("throttle").value_or("auto"),
        .remove = read.texts("remove"),
        .purge = read.flag("purge"),
        .rebalance = !read.flag("no-rebalance"),
        .hosts = read.text("hosts").value_or(""),
        .archives = read.text("archives").value_or(""),
        .dry_run = read.flag("dry-run"),
        .wait = read_wait(read),
        .output = read.output(),
        .deadline = read_deadline(read)};
    return run_scale(options, choice, terminal);
}

CommandSpec scale_spec() {
    return {
        .path = "scale",
        .run = run_scale_command,
        .summary = "Add or remove brokers and other nodes",
        .text =
            "Changes the number of nodes while the cluster keeps serving clients. Scaling out "
            "starts the new brokers and then rebalances the replicas. Scaling in decommissions the "
            "brokers with the highest IDs: their replicas are reassigned, then they are stopped. "
            "ZooKeeper servers and dedicated controllers join the quorum one at a time, each when "
            "it has caught up, and leave it one at a time.\nThe data of a removed node stays in "
            "the cluster directory unless you add --purge. For a cluster on several hosts, the "
            "command writes the host bundles and waits until the new nodes are installed.\nThe "
            "command waits for every step except the rebalance after a scale-out; --wait waits for "
            "that too. If it is interrupted, run it again to resume.",
        .arguments = {{.value = choice("ROLE", {"kafka", "zookeeper", "controllers"}),
                       .help = "The kind of node to scale"},
                      {.value = integer("N", 1, kMaxBrokers),
                       .help = "The desired number of nodes"}},
        .options =
            {throttle_option(),
             {.name = "no-rebalance",
              .value = flag(),
              .help = "Do not move existing replicas to the new brokers"},
             {.name = "remove",
              .value = value(ValueKind::node, "NODE"),
              .help = "Decommission this broker instead of the one with the highest ID",
              .repeatable = true},
             {.name = "purge",
              .value = flag(),
              .help = "Also delete the data of the removed nodes"},
             {.name = "hosts",
              .value = value(ValueKind::file, "FILE"),
              .help = "For a cluster on several hosts: a hosts.yaml that includes the new nodes"},
             {.name = "archives",
              .value = value(ValueKind::folder, "DIR"),
              .help = "For a cluster on several hosts: the directory for the host bundles"},
             {.name = "dry-run",
              .value = flag(),
              .help = "Show what would change, and change nothing"},
             wait_for_end(),
             wait_timeout(),
             output({"text", "json", "yaml"})},
        .examples = {{"ballast scale kafka 5 --wait",
                      "Scale out to 5 brokers and wait for the rebalance"},
                     {"ballast scale kafka 3", "Scale down to 3 brokers"},
                     {"ballast scale zookeeper 5", "Grow the ensemble; its size must be odd"},
                     {"ballast scale kafka 4 --hosts hosts.yaml",
                      "Add a broker to a cluster on several hosts"}},
        .exit_codes = {
            {0, "scaling is done; without --wait, replicas may still be moving to the new brokers"},
            {1, "a step failed, or was paused, cancelled or interrupted"},
            {3, kNoCoordinator},
            {4, kOperationRefused},
            {5,
             "--timeout expired or a new node did not start in time; the message says how to "
             "continue"}}};
}

}  // namespace

std::vector<CommandSpec> scale_rows() {
    return {scale_spec()};
}

}  // namespace ballast::cli
