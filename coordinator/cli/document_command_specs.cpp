// The rows of the command table for the cluster's document.
#include "coordinator/cli/frame/command_specs.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"

namespace ballast::cli {
namespace {

ArgumentSpec one_document() {
    return {.value = value(ValueKind::file, "FILE"),
            .help =
                "A cluster configuration, such as cluster.yaml, or - for standard input (default: "
                "the current configuration)",
            .required = false};
}

// As kubectl has it.
OptionSpec file() {
    return {.letter = 'f',
            .name = "file",
            .value = value(ValueKind::file, "FILE"),
            .help = "The same as the FILE argument"};
}

OptionSpec set() {
    return {.name = "set",
            .value = value(ValueKind::text, "KEY=VALUE"),
            .help = "Change one key; an empty VALUE restores its default",
            .repeatable = true};
}

OptionSpec yes(std::string_view help = "Do not ask for confirmation, even if records may be lost") {
    return {.name = "yes", .value = flag(), .help = help};
}

CommandSpec diff() {
    return {.path = "diff",
            .summary = "Preview a configuration change and its restarts",
            .text =
                "Compares a cluster configuration with the current one, and shows each change and "
                "the nodes that it would restart. The command changes nothing. Differences in "
                "notation or key order do not count as changes.",
            .arguments = {one_document()},
            .options = {file(), set(), output({"text", "json", "yaml"})},
            .examples = {{"ballast diff cluster.yaml", "Preview the changes in a file"},
                         {"ballast diff --set kafka.config.num.io.threads=16",
                          "Preview a change of one key"}},
            .exit_codes = {
                {0, "there are no changes"},
                {1, "there are changes, or the configuration is invalid"},
                {3, kNoCoordinator},
                {4, "a change cannot be applied to the running cluster, or the file is outdated"}}};
}

// For who changed a copy: somebody else may have changed the cluster meanwhile.
OptionSpec against() {
    return {.name = "against",
            .value = integer("N", 1, kMaxRevision),
            .help =
                "Apply only if N is the current revision (default: refuse if FILE would overwrite "
                "changes made since the revision in its first line)"};
}

std::vector<OptionSpec> upgrade_options() {
    return {operation_reason(), dry_run(), wait_for_end(), wait_timeout(), result_output()};
}

std::vector<ExitCodeSpec> upgrade_codes() {
    return {{0, "the operation has started, or there is nothing to do; with --wait, it is done"},
            {1,
             "the Kafka version is not installed; with --wait, the operation was paused, halted or "
             "cancelled"},
            {3, kNoCoordinator},
            {4, "the change was refused or not confirmed; the reasons are printed"},
            {5, kOperationTimedOut}};
}

CommandSpec upgrade() {
    auto options = upgrade_options();
    options.insert(options.begin(),
                   {.name = "to",
                    .value = value(ValueKind::text, "VERSION"),
                    .help = "The new Kafka version, which must already be installed on every host",
                    .required = true});
    return {
        .path = "upgrade",
        .summary = "Perform a rolling upgrade of Kafka",
        .text =
            "This is the same as `ballast apply --set kafka.version=VERSION`. One broker restarts "
            "first, and the other nodes follow as in `ballast roll`. The metadata.version (with "
            "ZooKeeper, the inter-broker protocol version) stays unchanged, so you can downgrade "
            "with `ballast upgrade revert` or `ballast operations rollback` until you run `ballast "
            "upgrade finalize`. --dry-run also checks that the version is installed.",
        .options = std::move(options),
        .examples = {{"ballast upgrade --to 3.9.2 --wait", "Upgrade and follow the progress"}},
        .exit_codes = upgrade_codes()};
}

CommandSpec finalize() {
    auto options = upgrade_options();
    options.push_back({.name = "eligible-leaders",
                       .value = flag(),
                       .help = "Also enable eligible leader replicas (KIP-966)"});
    return {
        .path = "upgrade finalize",
        .summary = "Finalize an upgrade; this cannot be undone",
        .text =
            "In KRaft mode, raises metadata.version and the other feature levels one at a time, "
            "without a restart. With ZooKeeper, raises the inter-broker protocol version, which "
            "takes another rolling restart of the brokers. You cannot downgrade Kafka afterwards. "
            "The command does not ask for confirmation, so check with --dry-run first.",
        .options = std::move(options),
        .examples = {{"ballast upgrade finalize --wait", "Finalize the upgrade"}},
        .exit_codes = upgrade_codes()};
}

CommandSpec drift() {
    return {.path = "drift",
            .summary = "Show dynamic configs that override cluster.yaml",
            .text =
                "Lists the dynamic broker configuration that was set outside Ballast, for example "
                "with kafka-configs. These settings override the cluster configuration. A setting "
                "that you apply through the cluster configuration is effective from then on.",
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast drift", "List the settings that differ"}},
            .exit_codes = {{0, "there is no drift"}, {1, "there is drift"}, {3, kNoCoordinator}}};
}

CommandSpec export_inventory() {
    return {.path = "export",
            .summary = "Export topics, configs, quotas and ACLs as JSON",
            .text =
                "Prints the metadata that Kafka stores, without records, internal topics or "
                "secrets. The coordinator also saves an export before each operation.",
            .options = {{.name = "before",
                         .value = value(ValueKind::text, "OPERATION"),
                         .help = "Print the export that was saved before this operation"},
                        output({"json", "yaml"})},
            .examples = {{"ballast export >before.json", "Save the current state"},
                         {"ballast export --before apply-7 | ballast import -",
                          "Restore the state from before apply-7"}},
            .exit_codes = {{0, "the export was printed"},
                           {1, "there is no such operation, or its export is no longer kept"},
                           {3, "no broker is reachable, or the coordinator is unreachable"}}};
}

CommandSpec import_inventory() {
    return {
        .path = "import",
        .summary = "Restore topics, configs, quotas and ACLs",
        .text =
            "Compares FILE with the cluster, shows the differences and applies them. Missing "
            "topics are recreated empty. Anything that is not in FILE is kept, unless you add "
            "--prune.",
        .arguments = {{.value = value(ValueKind::file, "FILE"),
                       .help = "The output of `ballast export`, or - for standard input"}},
        .options = {{.name = "prune",
                     .value = flag(),
                     .help = "Also remove quotas, ACLs and configs that are not in FILE"},
                    dry_run(),
                    yes("Do not ask for confirmation"),
                    result_output()},
        .examples = {{"ballast import before.json --dry-run", "Show what an import would change"}},
        .exit_codes = {{0, "the import is done, or there are no changes"},
                       {1, "the file cannot be read"},
                       {3, "no broker is reachable"},
                       {4, "Kafka refused a change, or the import was not confirmed"}}};
}

CommandSpec apply() {
    return {
        .path = "apply",
        .summary = "Apply a configuration to a running cluster",
        .text =
            "Shows the changes and applies them. Settings that Kafka can change dynamically need "
            "no restart. For other changes, one broker restarts first, and the other affected "
            "nodes follow as in `ballast roll`. If a node fails to start with the new "
            "configuration, it returns to the previous one, the operation ends with Kafka's error "
            "message, and the other nodes are left as they are. `ballast operations rollback` "
            "undoes a change.\nA file from `ballast revisions show` names its revision in its "
            "first line. If applying it would overwrite changes that were made since that "
            "revision, it is refused until you confirm the current revision with --against.",
        .arguments = {one_document()},
        .options = {file(),
                    set(),
                    against(),
                    operation_reason(),
                    {.name = "allow-unavailable",
                     .value = flag(),
                     .help = "Also restart brokers with partitions that can never spare a replica"},
                    {.name = "allow-less-security",
                     .value = flag(),
                     .help = "Allow changes that weaken security, such as removing authentication"},
                    {.name = "supersede",
                     .value = flag(),
                     .help = "Replace an operation that has no restart in progress"},
                    dry_run(),
                    wait_for_end(),
                    wait_timeout(),
                    result_output(),
                    yes()},
        .examples = {{"ballast apply cluster.yaml --wait", "Apply a file and follow the progress"},
                     {"ballast apply --set kafka.config.num.io.threads=16", "Change one key"}},
        .exit_codes = {
            {0, "the operation has started, or there are no changes; with --wait, it is done"},
            {1,
             "the configuration is invalid, or its Kafka version is not installed; with --wait, "
             "the operation was paused, halted or cancelled"},
            {3, kNoCoordinator},
            {4, "the change was refused or not confirmed; the reasons are printed"},
            {5, kOperationTimedOut}}};
}

CommandSpec revert() {
    return {.path = "upgrade revert",
            .summary = "Downgrade to the previous Kafka version",
            .text =
                "Performs a rolling downgrade with the same safety checks as an upgrade. The rest "
                "of the cluster configuration stays unchanged. The downgrade is refused once "
                "`ballast upgrade finalize` has started.",
            .options = upgrade_options(),
            .examples = {{"ballast upgrade revert --wait", "Downgrade and follow the progress"}},
            .exit_codes = upgrade_codes()};
}

CommandSpec edit() {
    return {.path = "edit",
            .summary = "Edit the cluster configuration and apply it",
            .text =
                "Opens the current configuration in $VISUAL, $EDITOR or `editor`, and applies the "
                "saved file like `ballast apply`. If that fails, your edits are kept in a file and "
                "its path is printed.",
            .options = {operation_reason(), wait_for_end(), wait_timeout(), result_output(), yes()},
            .examples = {{"ballast edit --wait", "Edit, apply, and follow the progress"}},
            .exit_codes = {
                {0, "the operation has started, or nothing was changed; with --wait, it is done"},
                {1,
                 "the configuration is invalid, or its Kafka version is not installed; with "
                 "--wait, the operation was paused, halted or cancelled"},
                {3, kNoCoordinator},
                {4, "the change was refused or not confirmed; the reasons are printed"},
                {5, kOperationTimedOut}}};
}

ArgumentSpec revision(std::string_view help, bool required) {
    return {.value = integer("N", 1, kMaxRevision), .help = help, .required = required};
}

std::vector<ExitCodeSpec> revision_codes() {
    return {{0, "the configuration was printed"},
            {1, "there is no such revision"},
            {3, kNoCoordinator}};
}

CommandSpec revisions() {
    return {.path = "revisions",
            .summary = "List the revisions of the cluster configuration",
            .text =
                "Shows when each revision was applied, by whom, and why. The current revision is "
                "listed first. The last 100 revisions are kept.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast revisions", "List the revisions"}},
            .exit_codes = {{0, "the list was printed"}, {3, kNoCoordinator}}};
}

CommandSpec revisions_show() {
    return {.path = "revisions show",
            .summary = "Print the current or an earlier configuration",
            .text =
                "Prints a configuration that you can edit and pass to `ballast apply`. Secrets are "
                "hidden on a terminal and included in a file or pipe.\nThe first line names the "
                "revision, so that `ballast apply` can refuse a file that would overwrite newer "
                "changes. To restore an older revision, apply it with --against and the number of "
                "the current revision.",
            .arguments = {revision("The revision number (default: the current revision)", false)},
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast revisions show > cluster.yaml",
                          "Save the current configuration for editing"},
                         {"ballast revisions show 7", "Print revision 7"}},
            .exit_codes = revision_codes()};
}

CommandSpec revisions_diff() {
    return {.path = "revisions diff",
            .summary = "Show the differences between two revisions",
            .text = "Prints each key that differs, with its old and its new value.",
            .arguments = {revision("The older revision", true),
                          revision("The newer revision (default: the current one)", false)},
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast revisions diff 6 7", "Compare revision 6 with revision 7"}},
            .exit_codes = {{0, "there are no changes"},
                           {1, "there are changes, or there is no such revision"},
                           {3, kNoCoordinator}}};
}

CommandSpec about_setting(std::string_view path, std::string_view summary, std::string_view text,
                          ExampleSpec example) {
    return {.path = path,
            .summary = summary,
            .text = text,
            .arguments = {{.value = value(ValueKind::node, "NODE"),
                           .help = "A broker name, such as kafka-0"},
                          {.value = value(ValueKind::text, "KEY"),
                           .help = "A key as in server.properties, such as num.io.threads"}},
            .options = {output({"text", "json", "yaml"})},
            .examples = {example},
            .exit_codes = {{0, "the setting was printed"},
                           {1, "there is no such broker or setting"},
                           {3, kNoCoordinator}}};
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

CommandSpec migrate() {
    return {.path = "migrate kraft",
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

CommandSpec migrate_revert() {
    return {.path = "migrate revert",
            .summary = "Revert a KRaft migration to ZooKeeper",
            .text =
                "Returns the cluster to ZooKeeper from any step of `ballast migrate kraft`, and "
                "keeps the metadata changes made in the meantime. This is not possible once "
                "`ballast migrate finalize` has started.",
            .options = migrate_options(),
            .examples = {{"ballast migrate revert", "Return to ZooKeeper"}},
            .exit_codes = kMigrateCodes};
}

CommandSpec migrate_finalize() {
    return {
        .path = "migrate finalize",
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

std::vector<CommandSpec> setting_commands() {
    return {about_setting(
                "config get", "Print the effective value of a broker setting",
                "Prints only the value that the running broker uses, or an empty line if the key "
                "is not set.",
                {"ballast config get kafka-0 num.io.threads", "Print one setting of kafka-0"}),
            about_setting(
                "config explain", "Show where a broker setting comes from",
                "Shows the effective value and its source, the value in the cluster configuration, "
                "whether a change needs a restart, and Kafka's documentation of the key.",
                {"ballast config explain kafka-0 log.retention.ms",
                 "Find out where the retention time is set"})};
}

std::vector<CommandSpec> document_commands() {
    return {diff(),
            apply(),
            edit(),
            drift(),
            revisions(),
            revisions_show(),
            revisions_diff(),
            upgrade(),
            finalize(),
            revert(),
            export_inventory(),
            import_inventory(),
            migrate(),
            migrate_revert(),
            migrate_finalize()};
}

}  // namespace ballast::cli
