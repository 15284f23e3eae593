// migrate kraft, migrate revert, migrate finalize. The coordinator runs each as one operation.
#include <fmt/format.h>
#include <json/json.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/role_keys.hpp"
#include "common/document/migration.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/scaling/host_bundles.hpp"
#include "coordinator/reconcile/irreversible.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kMigrationFacts{30};

struct Migration {
    std::string goal;  // "kraft", "revert" or "finalize"
    const Reader& read;
    const ClusterChoice& choice;
    Terminal& terminal;
    ClusterFolder folder;
    document::Document document;

    bool is_finalized() const {
        return document.controllers.migration == document::kFinalized.name;
    }
    std::string helm_upgrade(const api::Goal& members) const;
    Result<api::MetadataComparison> comparison() const;
    Result<int> run() const;
    Result<int> carry_out(const api::KraftMigrationRequest& request,
                          const api::StagedPlan& plan) const;
    Result<int> finish(const api::StagedPlan& plan) const;
};

// Empty where the cluster is not in Kubernetes.
std::string Migration::helm_upgrade(const api::Goal& members) const {
    const auto release = read_release(folder).value_or(std::nullopt);
    const auto role = parse_role(members.role);
    return release && role
               ? fmt::format(
                     "helm upgrade {} CHART -n {} --reset-then-reuse-values --set {}.replicas={}",
                     release->name, release->name_space, kRoleSections[*role], members.replicas)
               : std::string();
}

Result<api::MetadataComparison> Migration::comparison() const {
    TRY(const auto coordinator, coordinator_of(choice));
    return api::read<api::MetadataComparison>(
        ask_coordinator(coordinator, {.target = "/v1/migration/comparison"}, kMigrationFacts));
}

std::string comparison_line(const Result<api::MetadataComparison>& compared) {
    return compared ? (compared->differences == 0 ? "" : "warning: ") + compared->summary + "\n"
                    : "warning: cannot compare the metadata with its state before the migration: " +
                          compared.error().message + "\n";
}

Result<int> Migration::run() const {
    const bool is_dry_run = read.flag("dry-run");
    const bool finalizes = goal == "finalize" && has_zookeeper(document) && !is_finalized();
    auto request = granted(
        api::KraftMigrationRequest{
            .goal = goal, .reason = read.text("reason").value_or("ballast migrate " + goal)},
        {}, read);
    TRY(request.hosts, chosen_hosts(read_placement(read)));
    // The preview shows the differences, and the consent to finalize covers them.
    const auto compared = goal == "finalize" ? comparison() : api::MetadataComparison();
    if (compared ? compared->differences > 0 : compared.error().kind != ErrorKind::not_found) {
        request.accept_metadata_changes = true;
    }
    TRY(auto plan, plan_or_continue(api::write(request), read, choice));
    TRY_VOID(check_placement(read_placement(read), plan));
    const auto refusal = *plan.refusal->code;
    if (refusal == "NOT_SAFE") {  // It says more than the operation in the way.
        plan.blocked_by = std::nullopt;
    }
    if (refusal == "KEPT_BY_CHART" && !is_dry_run && !plan.blocked_by.is_set()) {
        return report_error(
            terminal,
            {ErrorKind::refused,
             "in Kubernetes, the Helm chart adds the pods; upgrade the release, then run "
             "this command again when the pods are ready",
             {}},
            helm_upgrade(plan.goal));
    }
    if (check_staged_plan(plan) || refusal == "KEPT_BY_CHART") {
        TRY(const auto plans, get<api::Migration>(choice, "/v1/migration"));
        const auto& steps = (goal == "kraft"    ? plans.kraft
                             : goal == "revert" ? plans.revert
                                                : plans.finalize)
                                .steps;
        terminal.result()["steps"] = text_array(steps);
        if (refusal == "KEPT_BY_CHART" && is_dry_run) {
            return report_dry_run(Preview{.steps = steps}, terminal);
        }
    }
    if (refusal == "NOTHING_TO_DO" && !is_dry_run) {
        TRY_VOID(check_staged_plan(plan));
        terminal.write("no migration step remains, so no node has to restart\n");
        return finish(plan);
    }
    if (finalizes && !plan.preview.is_set()) {  // An operation that is continued asks again.
        add_effects(plan.preview.edit(), guard::irreversible_effects(coordinator::kStopsZooKeeper));
    }
    terminal.write(finalizes && !compared ? comparison_line(compared) : "");
    return run_plan(plan, document.name, read, terminal, [&](const Accepted& accepted) {
        return carry_out(granted(request, accepted, read), plan);
    });
}

Result<int> Migration::carry_out(const api::KraftMigrationRequest& request,
                                 const api::StagedPlan& plan) const {
    const auto waiting = read_waiting(read).followed_by(needs_bundles(plan) ? kRunAgain : "");
    TRY_VOID(needs_bundles(plan) ? check_waits(waiting, kWritesBundles) : Result<void>());
    if (!is_migrating(document)) {
        TRY_VOID(write_bundles_to_add(plan, read_placement(read), folder, terminal));
    }
    const int ended =
        run_operation({.request = api::write(request), .waiting = waiting}, choice, terminal);
    if (ended == kExitDone && !waiting.waits()) {
        terminal.write("when it has finished, run this command again to see what remains to do\n");
        return ended;
    }
    return ended == kExitDone ? finish(plan) : ended;
}

Result<int> Migration::finish(const api::StagedPlan& plan) const {
    if (goal == "kraft" && !is_finalized()) {
        if (needs_bundles(plan)) {
            terminal.write(
                "from now on, use these host bundles to reinstall a host with an empty disk:\n");
            TRY_VOID(write_bundles({}, read_placement(read), folder, terminal));
        }
        terminal.write(
            comparison_line(comparison()) +
            "ZooKeeper still receives every metadata change. You can revert the migration until "
            "you run:\n  ballast migrate finalize\n");
        return kExitDone;
    }
    terminal.write(goal == "revert"
                       ? "the cluster keeps its metadata in ZooKeeper\n"
                       : "the cluster runs in KRaft mode and no longer needs ZooKeeper\n");
    if (const auto helm = helm_upgrade(plan.goal); !helm.empty() && !plan.goal.leaving.empty()) {
        terminal.write(fmt::format("the {} pods are no longer needed; to remove them, run: {}\n",
                                   plan.goal.role, helm));
    }
    TRY_VOID(write_bundles_to_remove(plan, read_placement(read), folder, terminal));
    return kExitDone;
}

Result<int> run_migrate(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const std::string goal(read.path().substr(read.path().find(' ') + 1));
    start_operation_result(read.flag("dry-run"), terminal);
    add_to_result(json_object({{"goal", goal}, {"steps", Json::arrayValue}}), terminal);
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    TRY(const auto document, document_in_force(choice));
    if (goal == "kraft" && !has_zookeeper(document)) {
        terminal.write("the cluster already runs in KRaft mode; there is nothing to migrate\n");
        return kExitDone;
    }
    return Migration{goal, read, choice, terminal, folder, document}.run();
}

const std::vector<ExitCodeSpec> kMigrateCodes{
    {0, "the command has completed all its steps"},
    {1, "a step failed or was interrupted; run the command again to resume"},
    {3, "an agent or the coordinator did not answer"},
    {4, "the request was refused or not confirmed, or the migration is already finalized"},
    {5, "--timeout expired; the operation continues"}};

constexpr OperationSpec kMigrateOperation{
    .waits = Waits::by_default, .plans = true, .restarts = true};

std::vector<OptionSpec> migrate_options() {
    return {{.name = "hosts",
             .value = value(ValueKind::file, "FILE"),
             .help = "For a cluster on several hosts: an updated hosts.yaml"},
            archives_option(),
            on_host_option(),
            result_output()};
}

CommandSpec migrate_kraft_spec() {
    return {.path = "migrate kraft",
            .run = run_migrate,
            .summary = "Migrate a running cluster from ZooKeeper to KRaft",
            .text =
                "The migration requires Kafka 3.9, and the cluster keeps serving clients. Three "
                "dedicated controllers start and copy the metadata from ZooKeeper. Then the "
                "brokers restart one at a time and switch to the controllers.\nZooKeeper receives "
                "every metadata change until you run `ballast migrate finalize`, so `ballast "
                "migrate revert` is possible until then. The coordinator runs the migration as an "
                "operation, which continues after Ctrl-C.",
            .options = migrate_options(),
            .operation = kMigrateOperation,
            .examples = {{"ballast migrate kraft --dry-run",
                          "Check whether the cluster is ready to migrate"},
                         {"ballast migrate kraft", "Run or resume the migration"}},
            .exit_codes = kMigrateCodes};
}

CommandSpec migrate_revert_spec() {
    return {.path = "migrate revert",
            .run = run_migrate,
            .summary = "Revert a KRaft migration to ZooKeeper",
            .text =
                "Returns the cluster to ZooKeeper from any step of `ballast migrate kraft`, and "
                "keeps the metadata changes made in the meantime. This is not possible once "
                "`ballast migrate finalize` has started.",
            .options = migrate_options(),
            .operation = kMigrateOperation,
            .examples = {{"ballast migrate revert", "Return to ZooKeeper"}},
            .exit_codes = kMigrateCodes};
}

CommandSpec migrate_finalize_spec() {
    return {
        .path = "migrate finalize",
        .run = run_migrate,
        .summary = "Finalize a KRaft migration; this cannot be undone",
        .text =
            "All brokers must have switched to the controllers, and ZooKeeper must have caught up "
            "with them. The controllers restart one at a time, then the ZooKeeper servers are "
            "stopped. Their data is kept in `removed` in the cluster directory.",
        .options = migrate_options(),
        .operation = kMigrateOperation,
        .confirms = "Do not ask for the cluster name as confirmation",
        .examples = {{"ballast migrate finalize", "Complete the migration"}},
        .exit_codes = kMigrateCodes};
}

}  // namespace

std::vector<CommandSpec> migrate_rows() {
    return {migrate_kraft_spec(), migrate_revert_spec(), migrate_finalize_spec()};
}

}  // namespace ballast::cli
