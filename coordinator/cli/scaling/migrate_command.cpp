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
#include "coordinator/cli/scaling/host_bundles.hpp"
#include "coordinator/contract/codec.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kMigrationFacts{30};

struct MigrateOptions {
    std::string goal;  // "kraft", "revert" or "finalize"
    bool dry_run = false;
    bool yes = false;
    bool allow_unavailable = false;
    Placement placement;
    std::string reason;
    Waiting waiting = {};
};

struct Migration {
    const MigrateOptions& options;
    const ClusterChoice& choice;
    Terminal& terminal;
    ClusterFolder folder;
    document::Document document;

    Result<Json::Value> request() const;
    std::string helm_upgrade(const Json::Value& goal) const;
    Result<Json::Value> comparison() const;
    void tell_comparison() const;
    Result<void> tell_steps(bool prints) const;
    int confirm() const;
    int run() const;
    int finish(const Json::Value& plan) const;
};

Result<Json::Value> Migration::request() const {
    contract::KraftMigration request{.goal = options.goal,
                                     .allow_unavailable = options.allow_unavailable};
    // confirm() shows the differences.
    if (options.goal == "finalize") {
        if (const auto compared = comparison();
            compared ? (*compared)["differences"].asUInt64() > 0
                     : compared.error().kind != ErrorKind::not_found) {
            request.accept_metadata_changes = true;
        }
    }
    TRY(request.hosts, chosen_hosts(options.placement));
    return contract::request_body(request, options.reason);
}

// Empty where the cluster is not in Kubernetes.
std::string Migration::helm_upgrade(const Json::Value& goal) const {
    const auto release = read_release(folder).value_or(std::nullopt);
    const auto role = parse_role(goal["role"].asString());
    return release && role
               ? fmt::format(
                     "helm upgrade {} CHART -n {} --reset-then-reuse-values --set {}.replicas={}",
                     release->name, release->name_space, kRoleSections[*role],
                     goal["replicas"].asInt())
               : std::string();
}

Result<void> Migration::tell_steps(bool prints) const {
    TRY(const auto plans, ask(choice, {.target = "/v1/migration"}));
    const auto& steps = plans[options.goal]["steps"];
    terminal.result()["steps"] = steps;
    if (!prints) {
        return {};
    }
    for (const auto& step : steps) {
        terminal.write(fmt::format("step: {}\n", step.asString()));
    }
    if (steps.empty()) {
        terminal.write("no migration step remains, so no node has to restart\n");
    }
    return {};
}

Result<Json::Value> Migration::comparison() const {
    TRY(const auto coordinator, coordinator_of(choice));
    return ask_coordinator(coordinator, {.target = "/v1/migration/comparison"}, kMigrationFacts);
}

void Migration::tell_comparison() const {
    const auto words = comparison();
    terminal.write(
        (words ? ((*words)["differences"].asUInt64() == 0 ? "" : "warning: ") +
                     (*words)["summary"].asString()
               : "warning: cannot compare the metadata with its state before the migration: " +
                     words.error().message) +
        "\n");
}

int Migration::confirm() const {
    if (options.goal != "finalize" || !has_zookeeper(document) ||
        document.controllers.migration == document::kFinalized.name) {
        return kExitDone;
    }
    tell_comparison();
    if (!options.yes &&
        !terminal.confirm("This stops ZooKeeper. The migration cannot be reverted afterwards.",
                          document.name)) {
        return report_error(
            terminal,
            {ErrorKind::refused, "finalizing was not confirmed, so nothing was changed", {}},
            "type the cluster name at the prompt, or add --yes");
    }
    return kExitDone;
}

int Migration::run() const {
    const auto asked = request();
    const auto plan =
        asked ? plan_or_continue(*asked, choice, options.dry_run) : std::unexpected(asked.error());
    const auto placed =
        plan ? check_placement(options.placement, *plan) : std::unexpected(plan.error());
    if (!placed) {
        return report_error(terminal, placed.error());
    }
    // A refusal of the migration itself says more than the operation in the way.
    const auto& refusal = (*plan)["refusal"];
    const bool is_unsafe = refusal["code"] == "NOT_SAFE";
    const auto may_start = is_unsafe ? fail(ErrorKind::refused, refusal["message"].asString())
                                     : check_staged_plan(*plan);
    const auto code = may_start ? "" : may_start.error().code;
    const bool needs_pods = code == "KEPT_BY_CHART";
    if (!may_start && code != "NOTHING_TO_DO" && !(needs_pods && options.dry_run)) {
        if (options.dry_run && plan->isMember("preview")) {
            return report_staged_dry_run(plan, terminal);
        }
        return needs_pods
                   ? report_error(terminal,
                                  {ErrorKind::refused,
                                   "in Kubernetes, the Helm chart adds the pods; upgrade the "
                                   "release, then run this command again when the pods are "
                                   "ready",
                                   {}},
                                  helm_upgrade((*plan)["goal"]))
                   : report_not_begun(may_start.error(), terminal);
    }
    // The preview has the steps too.
    const bool shows_preview = options.dry_run && !needs_pods && plan->isMember("preview");
    if (const auto told = tell_steps(!shows_preview); !told) {
        return report_error(terminal, told.error());
    }
    if (shows_preview) {
        return report_staged_dry_run(plan, terminal);
    }
    if (options.dry_run || !may_start) {
        return options.dry_run ? kExitDone : finish(*plan);
    }
    if (const auto waits = check_waits(options.waiting, kWritesBundles);
        !waits && needs_bundles(*plan)) {
        return report_error(terminal, waits.error());
    }
    if (const int confirmed = confirm(); confirmed != kExitDone) {
        return confirmed;
    }
    if (const auto written = is_migrating(document)
                                 ? Result<void>()
                                 : write_bundles_to_add(*plan, options.placement, folder, terminal);
        !written) {
        return report_error(terminal, written.error());
    }
    const int ended = run_operation(
        {.request = with_irreversible_accepted(*asked, *plan),
         .waiting = options.waiting.followed_by(needs_bundles(*plan) ? kRunAgain : "")},
        choice, terminal);
    if (ended == kExitDone && !options.waiting.waits()) {
        terminal.write("when it has finished, run this command again to see what remains to do\n");
        return ended;
    }
    return ended == kExitDone ? finish(*plan) : ended;
}

int Migration::finish(const Json::Value& plan) const {
    if (options.goal == "kraft" && document.controllers.migration != document::kFinalized.name) {
        if (needs_bundles(plan)) {
            terminal.write(
                "from now on, use these host bundles to reinstall a host with an empty disk:\n");
            if (const auto written = write_bundles({}, options.placement, folder, terminal);
                !written) {
                return report_error(terminal, written.error());
            }
        }
        tell_comparison();
        terminal.write(
            "ZooKeeper still receives every metadata change. You can revert the migration until "
            "you run:\n  ballast migrate finalize\n");
        return kExitDone;
    }
    terminal.write(options.goal == "revert"
                       ? "the cluster keeps its metadata in ZooKeeper\n"
                       : "the cluster runs in KRaft mode and no longer needs ZooKeeper\n");
    const auto& goal = plan["goal"];
    if (const auto helm = helm_upgrade(goal); !helm.empty() && !goal["leaving"].empty()) {
        terminal.write(fmt::format("the {} pods are no longer needed; to remove them, run: {}\n",
                                   goal["role"].asString(), helm));
    }
    const auto written = write_bundles_to_remove(plan, options.placement, folder, terminal);
    return written ? kExitDone : report_error(terminal, written.error());
}

int run_migrate(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const std::string goal(read.path().substr(read.path().find(' ') + 1));
    const MigrateOptions options{.goal = goal,
                                 .dry_run = read.flag("dry-run"),
                                 .yes = goal == "finalize" && read.flag("yes"),
                                 .allow_unavailable = read.flag("allow-unavailable"),
                                 .placement = read_placement(read),
                                 .reason = read.text("reason").value_or("ballast migrate " + goal),
                                 .waiting = read_waiting(read)};
    start_operation_result(options.dry_run, terminal);
    terminal.result()["goal"] = options.goal;
    terminal.result()["steps"] = Json::arrayValue;
    const auto folder = find_cluster(choice.name, choice.dir);
    const auto document = folder ? document_in_force(choice) : std::unexpected(folder.error());
    if (!document) {
        return report_error(terminal, document.error());
    }
    if (options.goal == "kraft" && !has_zookeeper(*document)) {
        terminal.write("the cluster already runs in KRaft mode; there is nothing to migrate\n");
        return kExitDone;
    }
    return Migration{options, choice, terminal, *folder, *document}.run();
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
