// The rows of the command table for the cluster's document.
#include "coordinator/cli/command_specs.hpp"

namespace ballast::cli {
namespace {

ArgumentSpec one_document() {
    return {.value = value(ValueKind::file, "DOCUMENT"),
            .help = "cluster.yaml; - reads it from standard input (default: the cluster's own)",
            .required = false};
}

// As kubectl has it.
OptionSpec file() {
    return {.letter = 'f',
            .name = "file",
            .value = value(ValueKind::file, "DOCUMENT"),
            .help = "the same as the argument"};
}

OptionSpec set() {
    return {.name = "set",
            .value = value(ValueKind::text, "KEY=VALUE"),
            .help = "change one key; an empty VALUE is its default",
            .repeatable = true};
}

OptionSpec yes() {
    return {.name = "yes", .value = flag(), .help = "do not ask, also where records may be lost"};
}

CommandSpec diff() {
    return {.path = "diff",
            .summary = "show what another document would change, and who restarts for it",
            .text =
                "Nothing is changed. A document that differs only in its notation or its order "
                "does not differ.",
            .arguments = {one_document()},
            .options = {file(), set(), output({"text", "json", "yaml"})},
            .examples = {{"ballast diff cluster.yaml", ""},
                         {"ballast diff --set kafka.config.num.io.threads=16", ""}},
            .exit_codes = {{0, "nothing differs"},
                           {1, "something does, or the document is wrong"},
                           {3, kNoCoordinator},
                           {4, "some of it cannot change while the cluster runs"}}};
}

// For who changed a copy: somebody else may have changed the cluster meanwhile.
OptionSpec against() {
    return {.name = "against",
            .value = integer("N", 1, kMaxRevision),
            .help =
                "refuse where another revision is in force (default: the one that DOCUMENT "
                "names in its first line)"};
}

std::vector<OptionSpec> upgrade_options() {
    return {operation_reason(), dry_run(), wait_for_end()};
}

std::vector<ExitCodeSpec> upgrade_codes() {
    return {{0, "begun, or nothing to do; with --wait: done"},
            {1, "with --wait: it was not done"},
            {3, kNoCoordinator},
            {4, "refused: what stands in the way is printed"}};
}

CommandSpec upgrade() {
    auto options = upgrade_options();
    options.insert(options.begin(), {.name = "to",
                                     .value = value(ValueKind::text, "VERSION"),
                                     .help = "of Kafka, on each machine already",
                                     .required = true});
    return {.path = "upgrade",
            .summary = "run the cluster by another version of Kafka",
            .text =
                "The same as `ballast apply --set kafka.version=VERSION`: brokers restart like by "
                "`ballast roll`, first one alone. They speak to each other as before, so `ballast "
                "operations rollback` goes back until `ballast upgrade finalize`.",
            .options = std::move(options),
            .examples = {{"ballast upgrade --to 3.9.2 --wait", ""}},
            .exit_codes = upgrade_codes()};
}

CommandSpec finalize() {
    auto options = upgrade_options();
    options.push_back({.name = "eligible-leaders",
                       .value = flag(),
                       .help = "also turn on eligible leader replicas (KIP-966)"});
    return {.path = "upgrade finalize",
            .summary = "speak the new version's protocol, with no way back",
            .text =
                "With ZooKeeper brokers restart once more, like by `ballast roll`. Without it the "
                "feature levels rise one by one, and nobody restarts.",
            .options = std::move(options),
            .examples = {{"ballast upgrade finalize --wait", ""}},
            .exit_codes = upgrade_codes()};
}

CommandSpec drift() {
    return {
        .path = "drift",
        .summary = "show what brokers run by that the document does not say",
        .text =
            "Settings that somebody gave to running brokers by hand (kafka-configs): they count "
            "more than the document. What is in a document that is applied counts from then on.",
        .options = {output({"text", "json", "yaml"})},
        .examples = {{"ballast drift", ""}},
        .exit_codes = {{0, "nothing differs"}, {1, "something does"}, {3, kNoCoordinator}}};
}

CommandSpec export_inventory() {
    return {
        .path = "export",
        .summary = "write down topics, settings, quotas and ACLs",
        .text =
            "As JSON: what Kafka keeps beside records, without its own topics and without secrets. "
            "The coordinator keeps one before each operation.",
        .options = {{.name = "before",
                     .value = value(ValueKind::text, "OPERATION"),
                     .help = "the one that was kept before it"}},
        .examples = {{"ballast export >before.json", ""},
                     {"ballast export --before apply-7 | ballast import -", ""}},
        .exit_codes = {{0, "written"},
                       {1, "there is no such operation, or it was long ago"},
                       {3, "no broker answers, or no coordinator"}}};
}

CommandSpec import_inventory() {
    return {.path = "import",
            .summary = "put topics, settings, quotas and ACLs back",
            .text =
                "Shows what differs and changes that. Topics that are gone are made anew, without "
                "their records. What FILE does not have stays.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "of `ballast export`; - reads it from standard input"}},
            .options = {{.name = "prune",
                         .value = flag(),
                         .help = "also take away quotas, ACLs and settings that FILE lacks"},
                        dry_run(),
                        yes()},
            .examples = {{"ballast import before.json --dry-run", ""}},
            .exit_codes = {{0, "done, or nothing differs"},
                           {3, "no broker answers"},
                           {4, "refused by Kafka, or not confirmed"}}};
}

CommandSpec apply() {
    return {
        .path = "apply",
        .summary = "change a running cluster to another document",
        .text =
            "Shows what differs. What brokers take while they run restarts nobody; else the nodes "
            "that it concerns restart, like by `ballast roll`, first one broker alone. One that "
            "does not serve by the new document goes back to the "
            "one of before, and the operation ends there with Kafka's words; all others stay as "
            "they are. `ballast operations rollback` undoes it.",
        .arguments = {one_document()},
        .options = {file(),
                    set(),
                    against(),
                    operation_reason(),
                    {.name = "allow-unavailable",
                     .value = flag(),
                     .help = "also nodes whose partitions can never spare a replica"},
                    {.name = "allow-less-security",
                     .value = flag(),
                     .help = "also what lets somebody in who could not come before"},
                    {.name = "supersede",
                     .value = flag(),
                     .help = "take the place of an operation that has no node in hand"},
                    dry_run(),
                    wait_for_end(),
                    yes()},
        .examples = {{"ballast apply cluster.yaml --wait", ""},
                     {"ballast apply --set kafka.config.num.io.threads=16", ""}},
        .exit_codes = {{0, "begun, or nothing differs; with --wait: done"},
                       {1, "the document is wrong; with --wait: it was not done"},
                       {3, kNoCoordinator},
                       {4, "refused: what stands in the way is printed"}}};
}

CommandSpec revert() {
    return {.path = "upgrade revert",
            .summary = "go back to the version of Kafka of before",
            .text =
                "By the same safe way; nothing else of the document changes. Refused once "
                "`ballast upgrade finalize` has begun.",
            .options = upgrade_options(),
            .examples = {{"ballast upgrade revert --wait", ""}},
            .exit_codes = upgrade_codes()};
}

CommandSpec edit() {
    return {.path = "edit",
            .summary = "change the cluster's document in your editor, then apply it",
            .text =
                "Opens it with $VISUAL, $EDITOR or `editor`. What you save is applied as by "
                "`ballast apply`; where that is refused, your text is kept.",
            .options = {operation_reason(), wait_for_end(), yes()},
            .examples = {{"ballast edit --wait", ""}},
            .exit_codes = {{0, "begun, or nothing changed; with --wait: done"},
                           {1, "the document is wrong; with --wait: it was not done"},
                           {3, kNoCoordinator},
                           {4, "refused: what stands in the way is printed"}}};
}

ArgumentSpec revision(std::string_view help, bool required) {
    return {.value = integer("N", 1, kMaxRevision), .help = help, .required = required};
}

std::vector<ExitCodeSpec> revision_codes() {
    return {{0, "printed"}, {1, "there is no such revision"}, {3, kNoCoordinator}};
}

CommandSpec revisions() {
    return {.path = "revisions",
            .summary = "list the documents that the cluster ran by, and by whom",
            .text = "The first one is in force. The last hundred are kept.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast revisions", ""}},
            .exit_codes = {{0, "printed"}, {3, kNoCoordinator}}};
}

CommandSpec revisions_show() {
    return {.path = "revisions show",
            .summary = "print one of them, for `ballast apply`",
            .text =
                "Secrets are hidden on a terminal and included in a file or pipe. Its first line "
                "names it, so `ballast "
                "apply` refuses an older one; with `--against` the one in force it goes back.",
            .arguments = {revision("its number", true)},
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast revisions show 7 > cluster.yaml", ""}},
            .exit_codes = revision_codes()};
}

CommandSpec revisions_diff() {
    return {.path = "revisions diff",
            .summary = "show what differs between two of them",
            .arguments = {revision("the older one", true),
                          revision("the newer one (default: the one in force)", false)},
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast revisions diff 6 7", ""}},
            .exit_codes = {{0, "nothing differs"},
                           {1, "something does, or there is no such revision"},
                           {3, kNoCoordinator}}};
}

CommandSpec about_setting(std::string_view path, std::string_view summary, std::string_view text,
                          std::string_view example) {
    return {.path = path,
            .summary = summary,
            .text = text,
            .arguments = {{.value = value(ValueKind::node, "NODE"), .help = "a broker"},
                          {.value = value(ValueKind::text, "KEY"),
                           .help = "as in server.properties: num.io.threads"}},
            .options = {output({"text", "json", "yaml"})},
            .examples = {{example, ""}},
            .exit_codes = {
                {0, "printed"}, {1, "there is no such broker or setting"}, {3, kNoCoordinator}}};
}

const std::vector<ExitCodeSpec> kMigrateCodes{{0, "done"},
                                              {1, "a step failed: the same command goes on"},
                                              {3, "an agent or the coordinator did not answer"},
                                              {4, "refused, or there is no way back any more"},
                                              {5, "not in time: the same command goes on"}};

std::vector<OptionSpec> migrate_options(std::vector<OptionSpec> options = {}) {
    options.insert(
        options.end(),
        {{.name = "dry-run", .value = flag(), .help = "only show the steps, or what holds them up"},
         {.name = "wait", .value = flag(), .help = "until it is done, as it does anyway"},
         {.name = "allow-unavailable",
          .value = flag(),
          .help = "also where a partition cannot spare a broker"},
         {.name = "hosts",
          .value = value(ValueKind::file, "FILE"),
          .help = "on several machines: another hosts.yaml"},
         {.name = "archives",
          .value = value(ValueKind::folder, "DIR"),
          .help = "likewise, where their archives go"}});
    return options;
}

CommandSpec migrate() {
    return {.path = "migrate kraft",
            .summary = "lead a running cluster from ZooKeeper to controllers",
            .text =
                "On Kafka 3.9, while clients go on: three controllers begin and copy what "
                "ZooKeeper has, then brokers restart one by one and leave it. ZooKeeper gets "
                "every change until `ballast migrate finalize`, so there is a way back. It is an "
                "operation of the coordinator, and goes on after Ctrl-C.",
            .options = migrate_options(),
            .examples = {{"ballast migrate kraft --dry-run", ""}, {"ballast migrate kraft", ""}},
            .exit_codes = kMigrateCodes};
}

CommandSpec migrate_revert() {
    return {.path = "migrate revert",
            .summary = "lead the cluster back to ZooKeeper, with all changes",
            .text =
                "From every step of `ballast migrate kraft`; not once `ballast migrate "
                "finalize` has begun.",
            .options = migrate_options(),
            .examples = {{"ballast migrate revert", ""}},
            .exit_codes = kMigrateCodes};
}

CommandSpec migrate_finalize() {
    return {.path = "migrate finalize",
            .summary = "end ZooKeeper for good; there is no way back",
            .text =
                "Once all brokers have left it and both sides are level. Controllers restart "
                "one by one, then ZooKeeper's servers stop; their data stay in `removed`.",
            .options = migrate_options(
                {{.name = "yes", .value = flag(), .help = "do not ask for the cluster's name"}}),
            .examples = {{"ballast migrate finalize", ""}},
            .exit_codes = kMigrateCodes};
}

}  // namespace

std::vector<CommandSpec> setting_commands() {
    return {about_setting("config get", "print the value by which a running broker works",
                          "The value alone; an empty line where it is not set.",
                          "ballast config get kafka-0 num.io.threads"),
            about_setting("config explain", "say where a broker's setting comes from",
                          "With what the document says, what a change would take, and Kafka's own "
                          "words about it.",
                          "ballast config explain kafka-0 log.retention.ms")};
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
