// migrate kraft, migrate revert, migrate finalize. The phases are an operation of the coordinator;
// what is left for here: nodes that come and go, and the person's yes.
#include <fmt/format.h>
#include <json/json.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/document/migration.hpp"
#include "coordinator/cli/client/any_broker.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/operations/operation_show.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/scaling/node_count.hpp"
#include "coordinator/inventory/inventory_changes.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/inventory/read_inventory.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

constexpr int kNewControllers = 3;
constexpr std::chrono::seconds kMigrationFacts{30};

struct MigrateOptions {
    std::string goal;  // "kraft", "revert" or "finalize"
    bool dry_run = false;
    bool yes = false;
    bool allow_unavailable = false;
    std::filesystem::path hosts;     // as in ScaleOptions
    std::filesystem::path archives;  // likewise
    Deadline deadline = {};
};

struct Migration {
    const MigrateOptions& options;
    const ClusterChoice& choice;
    Terminal& terminal;
    ClusterFolder folder;
    document::Document document;

    NodeCount nodes(Role role, int count, bool purge = false) const {
        return {role, count, purge, options.hosts, options.archives, {}, options.deadline};
    }
    std::string reason() const { return "ballast migrate " + options.goal; }

    Result<Json::Value> ask_steps() const;
    std::string operation_under_way() const;
    Result<std::string> comparison() const;
    void tell_comparison() const;
    int prepare() const;
    int run_phases() const;
    int finish() const;
};

Result<Json::Value> Migration::ask_steps() const {
    Result<Json::Value> answer;
    repeat_until(kMigrationFacts, [&] {
        answer = ask(choice, {.target = "/v1/migration"});
        return !answer || !(*answer)[options.goal]["unknown"].asBool();
    });
    TRY(const auto plans, std::move(answer));
    const auto& plan = plans[options.goal];
    if (plan["refused"].empty()) {
        return plan["steps"];
    }
    std::string words = "the migration cannot proceed, so nothing was changed:";
    for (const auto& blocker : plan["refused"]) {
        words += "\n  " + blocker.asString();
    }
    return fail(plan["unknown"].asBool() ? ErrorKind::unreachable : ErrorKind::refused, words);
}

// Of the same command, before it was broken off; empty: none.
std::string Migration::operation_under_way() const {
    const auto answer = ask(choice, {.target = "/v1/operations"}).value_or(Json::Value());
    const auto& newest = answer["operations"][0];
    const bool is_over = newest["state"] == "DONE" || newest["state"] == "CANCELLED";
    return newest["kind"] == "migrate" && newest["reason"] == reason() && !is_over
               ? newest["id"].asString()
               : "";
}

// What ZooKeeper had before the copy, against what brokers have from the controllers.
Result<std::string> Migration::comparison() const {
    constexpr std::size_t kNamed = 20;
    const auto kept = ask(choice, {.target = "/v1/operations/migration/inventory"});
    // An earlier Ballast kept it in the cluster's folder.
    TRY(const auto text, kept ? to_json(*kept) : read_file(folder.root / "before-migration.json"));
    TRY(const auto before, coordinator::parse_inventory(text));
    TRY(const auto present, ask_any_broker<coordinator::Inventory>(
                                choice, coordinator::read_inventory, kMigrationFacts));
    auto lost = coordinator::lost_since(before, present);
    if (lost.empty()) {
        return fmt::format(
            "the controllers have all the metadata that ZooKeeper had: {} topics with their "
            "configurations, {} quotas, {} ACLs, {} SCRAM credentials",
            before.topics.size(), before.quotas.size(), before.acls ? before.acls->size() : 0,
            before.logins.size());
    }
    const auto count = lost.size();
    lost.resize(std::min(count, kNamed));
    return fmt::format(
        "warning: {} items were deleted or changed since the migration started (`ballast export "
        "--before migration` prints their earlier state):\n  {}",
        count, join(lost, "\n  "));
}

void Migration::tell_comparison() const {
    const auto words = comparison();
    terminal.write(
        (words ? *words
               : "warning: cannot compare the metadata with its state before the migration: " +
                     words.error().message) +
        "\n");
}

int Migration::prepare() const {
    const auto& phase = document.controllers.migration;
    if (options.goal == "kraft" && !is_migrating(document)) {
        const auto idle = check_members_may_change(Role::controller, choice);
        return idle ? add_nodes(nodes(Role::controller, kNewControllers), folder, terminal)
                    : report_error(terminal, idle.error());
    }
    if (options.goal == "revert") {
        // Those that an earlier Ballast had moved have forgotten its servers.
        const auto told = tell_zookeepers(folder);
        return told ? kExitDone : report_error(terminal, told.error());
    }
    if (options.goal == "finalize" && phase != document::kFinalized.name) {
        tell_comparison();
        if (!options.yes &&
            !terminal.confirm("This stops ZooKeeper. The migration cannot be reverted afterwards.",
                              document.name)) {
            return report_error(
                terminal,
                {ErrorKind::refused, "finalizing was not confirmed, so nothing was changed", {}},
                "type the cluster name at the prompt, or add --yes");
        }
    }
    return kExitDone;
}

int Migration::run_phases() const {
    const auto coordinator = coordinator_of(choice);
    if (const auto id = operation_under_way(); coordinator && !id.empty() && !options.dry_run) {
        return show_operation(*coordinator, id, OutputFormat::text, Told::end,
                              options.deadline.followed_by(kRunAgain), terminal);
    }
    const auto steps = ask_steps();
    if (!steps) {
        return report_error(terminal, steps.error());
    }
    terminal.result()["steps"] = *steps;
    for (const auto& step : *steps) {
        terminal.write(fmt::format("step: {}\n", step.asString()));
    }
    if (steps->empty() || options.dry_run) {
        terminal.write(steps->empty() ? "no migration step remains, so no node has to restart\n"
                                      : "");
        return kExitDone;
    }
    if (const int code = prepare(); code != kExitDone) {
        return code;
    }
    Json::Value request;
    request["kind"] = "migrate";
    request["goal"] = options.goal;
    request["reason"] = reason();
    request["allow_unavailable"] = options.allow_unavailable;
    return run_operation(request, choice, options.deadline.followed_by(kRunAgain), terminal);
}

int Migration::finish() const {
    if (options.goal == "revert") {
        terminal.write("the cluster keeps its metadata in ZooKeeper\n");
        return is_migrating(document)
                   ? remove_nodes(nodes(Role::controller, 0, true), folder, terminal)
                   : kExitDone;
    }
    if (options.goal == "finalize" || document.controllers.migration == document::kFinalized.name) {
        terminal.write("the cluster runs in KRaft mode and no longer needs ZooKeeper\n");
        const bool has_servers =
            has_zookeeper(document) || std::filesystem::exists(folder.node("zookeeper-1").root);
        return has_servers && options.goal == "finalize"
                   ? remove_nodes(nodes(Role::zookeeper, 0), folder, terminal)
                   : kExitDone;
    }
    if (is_on_machines(folder)) {
        terminal.write(
            "from now on, use these host bundles to reinstall a host with an empty disk:\n");
        if (const auto written =
                write_archives(nodes(Role::controller, kNewControllers), folder, terminal);
            !written) {
            return report_error(terminal, written.error());
        }
    }
    tell_comparison();
    terminal.write(
        "ZooKeeper still receives every metadata change. You can revert the migration until you "
        "run:\n  ballast migrate finalize\n");
    return kExitDone;
}

int run_migrate(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const std::string goal(read.path().substr(read.path().find(' ') + 1));
    const MigrateOptions options{.goal = goal,
                                 .dry_run = read.flag("dry-run"),
                                 .yes = goal == "finalize" && read.flag("yes"),
                                 .allow_unavailable = read.flag("allow-unavailable"),
                                 .hosts = read.text("hosts").value_or(""),
                                 .archives = read.text("archives").value_or(""),
                                 .deadline = read_deadline(read)};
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
    const Migration migration{options, choice, terminal, *folder, *document};
    const int code = migration.run_phases();
    return code != kExitDone || options.dry_run ? code : migration.finish();
}

const std::vector<ExitCodeSpec> kMigrateCodes{
    {0, "the command has completed all its steps"},
    {1, "a step failed or was interrupted; run the command again to resume"},
    {3, "an agent or the coordinator did not answer"},
    {4, "the request was refused or not confirmed, or the migration is already finalized"},
    {5, "--timeout expired or a node did not start in time; run the command again to resume"}};

std::vector<OptionSpec> migrate_options(std::vector<OptionSpec> options = {}) {
    options.insert(
        options.end(),
        {{.name = "dry-run", .value = flag(), .help = "Only show the steps, or what blocks them"},
         {.name = "wait", .value = flag(), .help = "Has no effect: the command always waits"},
         wait_timeout(),
         result_output(),
         {.name = "allow-unavailable",
          .value = flag(),
          .help = "Also restart brokers with partitions that can never spare a replica"},
         {.name = "hosts",
          .value = value(ValueKind::file, "FILE"),
          .help = "For a cluster on several hosts: an updated hosts.yaml"},
         {.name = "archives",
          .value = value(ValueKind::folder, "DIR"),
          .help = "For a cluster on several hosts: the directory for the host bundles"}});
    return options;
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
        .options = migrate_options({{.name = "yes",
                                     .value = flag(),
                                     .help = "Do not ask for the cluster name as confirmation"}}),
        .examples = {{"ballast migrate finalize", "Complete the migration"}},
        .exit_codes = kMigrateCodes};
}

}  // namespace

std::vector<CommandSpec> migrate_rows() {
    return {migrate_kraft_spec(), migrate_revert_spec(), migrate_finalize_spec()};
}

}  // namespace ballast::cli
