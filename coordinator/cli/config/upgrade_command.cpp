// `ballast upgrade`: change the Kafka version, then finalize or revert the change.
#include <fmt/format.h>

#include "common/base/json_array.hpp"
#include "common/document/members.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/config/apply_command.hpp"
#include "coordinator/cli/existing/attached_upgrade.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/reconcile/finalize_stages.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

constexpr const char* kUpgradeIsFinal =
    "the upgrade is final: the cluster cannot return to an older minor version of Kafka\n";

// Of the newest revision that had another one.
Result<std::string> version_before(const ClusterChoice& choice) {
    TRY(const auto answer, get<api::Revisions>(choice, "/v1/revisions"));
    for (const auto& revision : answer.revisions) {
        if (!revision.kafka_version.empty() &&
            revision.kafka_version != answer.revisions.front().kafka_version) {
            return revision.kafka_version;
        }
    }
    return fail(ErrorKind::refused,
                "cannot revert the upgrade: no retained revision has another Kafka version; see "
                "`ballast revisions`");
}

// Applies one KEY=VALUE. `when_done` is printed if the command changed it and waited for the end.
int apply_upgrade_step(const std::string& assignment, const Reader& read,
                       const ClusterChoice& choice, Terminal& terminal,
                       std::string_view when_done = {}) {
    const int code = run_apply({.set = {assignment}}, read, choice, terminal);
    if (code != kExitDone || terminal.result().get("changes", Json::Value()).empty()) {
        return code;
    }
    if (read.flag("dry-run")) {
        terminal.write("dry run: the version checks passed, and nothing was changed\n");
    } else if (read_waiting(read).waits()) {
        terminal.write(when_done);
    }
    return code;
}

// Without ZooKeeper, the feature levels rise one by one, and no node restarts.
Result<int> finalize_features(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto record = [&](const std::vector<api::FeatureChange>& changes) {
        terminal.result()["changes"] = json_array(changes, api::write<api::FeatureChange>);
    };
    record({});
    const api::FinalizeUpgradeRequest request{.eligible_leaders = read.flag("eligible-leaders"),
                                              .reason = read.text("reason").value_or("")};
    const auto waiting = read_waiting(read).by_default();
    TRY(const auto plan, plan_or_continue(api::write(request), read, choice));
    TRY(const int code,
        run_staged(request, plan, "yes", {.waiting = waiting}, read, choice, terminal));
    const auto operation = last_operation(terminal);
    if (!read.flag("dry-run") && (operation.id.empty() || !waiting.waits())) {
        return code;
    }
    // The operation's history shows each change as it is made.
    auto changes = *plan.details.changes;
    std::erase_if(changes, [&](const api::FeatureChange& change) {
        const auto line = coordinator::feature_change_text(change.key, static_cast<int>(change.old),
                                                           static_cast<int>(change.new_));
        return code != kExitDone &&
               std::ranges::count(operation.history, line, &api::OperationHistoryItem::text) == 0;
    });
    record(changes);
    terminal.write(operation.state == "DONE" ? kUpgradeIsFinal : "");
    if (operation.state == "CANCELLED" && !operation.code.empty()) {
        return fail(ErrorKind::refused, operation.message, operation.code);
    }
    return code;
}

bool is_attached_choice(const ClusterChoice& choice) {
    const auto folder = find_cluster(choice.name, choice.dir);
    return folder && is_attached(*folder);
}

Result<int> run_upgrade(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    if (is_attached_choice(choice)) {
        return upgrade_attached(read, choice, terminal);
    }
    if (read.flag("restart-command") || read.flag("role")) {
        return fail(ErrorKind::invalid,
                    "--restart-command and --role are only for attached clusters");
    }
    return apply_upgrade_step("kafka.version=" + read.text("to").value_or(""), read, choice,
                              terminal);
}

Result<int> run_upgrade_finalize(const Reader& read, const ClusterChoice& choice,
                                 Terminal& terminal) {
    start_operation_result(read.flag("dry-run"), terminal);
    if (is_attached_choice(choice)) {
        return finalize_features(read, choice, terminal);
    }
    TRY(const auto present, document_in_force(choice));
    if (!has_zookeeper(present)) {
        return finalize_features(read, choice, terminal);
    }
    if (read.flag("eligible-leaders")) {
        return fail(ErrorKind::refused,
                    "--eligible-leaders requires KRaft mode, and this cluster uses ZooKeeper");
    }
    const auto version = document::minor_version(present.kafka.version);
    return apply_upgrade_step(fmt::format("kafka.config.{}={}", document::kProtocolKey, version),
                              read, choice, terminal, kUpgradeIsFinal);
}

Result<int> run_upgrade_revert(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    start_operation_result(read.flag("dry-run"), terminal);
    if (is_attached_choice(choice)) {
        return fail(ErrorKind::refused,
                    "Ballast does not know the earlier version of an attached cluster; name it "
                    "with `ballast upgrade --to VERSION`",
                    "NEEDS_AGENTS");
    }
    TRY(const auto version, version_before(choice));
    return apply_upgrade_step("kafka.version=" + version, read, choice, terminal);
}

constexpr OperationSpec kUpgradeOperation{.plans = true, .restarts = true};

std::vector<OptionSpec> upgrade_options() {
    return {result_output()};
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

CommandSpec upgrade_spec() {
    auto options = upgrade_options();
    options.insert(options.begin(),
                   {.name = "to",
                    .value = value(ValueKind::text, "VERSION"),
                    .help = "The new Kafka version, which must already be installed on every host",
                    .required = true});
    options.push_back(
        {.name = "restart-command",
         .value = value(ValueKind::text, "COMMAND"),
         .help = "For an attached cluster, the command that switches the node with {host}, {port}, "
                 "{id} and {role} to {version} and restarts it (default: that of `ballast roll`)"});
    options.push_back({.name = "role",
                       .value = choice("ROLE", {"kafka", "controller", "all"}),
                       .help = "For an attached cluster, upgrade only the nodes with this role"});
    return {
        .path = "upgrade",
        .run = run_upgrade,
        .summary = "Perform a rolling upgrade of Kafka",
        .text =
            "This is the same as `ballast apply --set kafka.version=VERSION`. One broker restarts "
            "first, and the other nodes follow as in `ballast roll`. The metadata.version (with "
            "ZooKeeper, the inter-broker protocol version) stays unchanged, so you can downgrade "
            "with `ballast upgrade revert` or `ballast operations rollback` until you run `ballast "
            "upgrade finalize`. --dry-run also checks that the version is installed.\nIn an "
            "attached cluster, your own command switches each node, and Ballast confirms its new "
            "minor version. The same `ballast upgrade` resumes an upgrade that has halted.",
        .options = std::move(options),
        .operation = kUpgradeOperation,
        .risks = {Risk::client_errors},
        .examples = {{"ballast upgrade --to 3.9.2 --wait", "Upgrade and follow the progress"}},
        .exit_codes = upgrade_codes()};
}

CommandSpec upgrade_finalize_spec() {
    auto options = upgrade_options();
    options.push_back({.name = "eligible-leaders",
                       .value = flag(),
                       .help = "Also enable eligible leader replicas (KIP-966)"});
    auto codes = upgrade_codes();
    codes.front() = {0, "the upgrade is finalized; if the command does not wait, that has started"};
    return {
        .path = "upgrade finalize",
        .run = run_upgrade_finalize,
        .summary = "Finalize an upgrade; this cannot be undone",
        .text =
            "In KRaft mode, raises metadata.version and the other feature levels one at a time, "
            "without a restart. With ZooKeeper, raises the inter-broker protocol version, which "
            "takes another rolling restart of the brokers. You cannot downgrade Kafka afterwards. "
            "The command asks first; without a terminal, it needs --yes. In KRaft mode, it waits "
            "unless you add --no-wait.\nIn an attached cluster, all nodes must serve, be in sync "
            "and run the same version. With ZooKeeper, the command prints the step that is left to "
            "you, and exits with 4.",
        .options = std::move(options),
        .operation = kUpgradeOperation,
        .confirms = kDoNotAsk,
        .risks = {Risk::client_errors},
        .examples = {{"ballast upgrade finalize --wait", "Finalize the upgrade"}},
        .exit_codes = std::move(codes)};
}

CommandSpec upgrade_revert_spec() {
    return {.path = "upgrade revert",
            .run = run_upgrade_revert,
            .summary = "Downgrade to the previous Kafka version",
            .text =
                "Performs a rolling downgrade with the same safety checks as an upgrade. The rest "
                "of the cluster configuration stays unchanged. The downgrade is refused once "
                "`ballast upgrade finalize` has started.",
            .options = upgrade_options(),
            .operation = kUpgradeOperation,
            .risks = {Risk::client_errors},
            .examples = {{"ballast upgrade revert --wait", "Downgrade and follow the progress"}},
            .exit_codes = upgrade_codes()};
}

}  // namespace

std::vector<CommandSpec> upgrade_rows() {
    return {upgrade_spec(), upgrade_finalize_spec(), upgrade_revert_spec()};
}

}  // namespace ballast::cli
