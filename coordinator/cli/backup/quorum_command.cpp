// quorum recover: rebuilds a KRaft quorum from the newest surviving copy of the metadata log.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/contract/codec.hpp"
#include "coordinator/reconcile/recovery_plan.hpp"

namespace ballast::cli {
namespace {

using RecoveryDetails = contract::RecoverQuorum::Details;

std::string metadata_copies_page(const RecoveryDetails& details, const Terminal& terminal) {
    Table table({{"NODE"}, {"EPOCH", true}, {"OFFSET", true}, {"LAST WRITE"}, {"METADATA LOG"}});
    for (const auto& copy : details.copies) {
        if (copy.last_write) {
            table.add({{copy.node},
                       {std::to_string(copy.epoch.value_or(0))},
                       {std::to_string(copy.offset.value_or(0))},
                       {*copy.last_write},
                       {details.source == copy.node ? "chosen" : "readable"}});
        } else {
            table.add(
                {{copy.node}, {"-"}, {"-"}, {"-"}, {copy.problem.value_or("empty"), Colour::red}});
        }
    }
    return table.render(terminal);
}

std::string offline_partitions_line(const std::optional<contract::Names>& partitions,
                                    std::string_view title) {
    constexpr std::size_t kShown = 50;
    const auto names = partitions.value_or(contract::Names());
    std::string line;
    for (std::size_t i = 0; i < std::min(names.size(), kShown); ++i) {
        line += (i == 0 ? "" : ", ") + names[i];
    }
    if (names.size() > kShown) {
        line += fmt::format(" and {} more, which `-o json` lists", names.size() - kShown);
    }
    return line.empty() ? line : fmt::format("{}: {}\n", title, line);
}

std::string recovery_page(const RecoveryDetails& details) {
    const auto offline =
        offline_partitions_line(details.out_of_sync,
                                "Partitions whose surviving replicas are outside the ISR") +
        offline_partitions_line(details.without_replica, "Partitions without a surviving replica");
    return fmt::format(
        "\n{} becomes the only voter, with the metadata log of {}. The other controllers then "
        "rejoin.\n"
        "Ballast cannot tell whether the lost disks had more: {}.\n{}{}",
        details.leader.value_or(""), details.source.value_or(""), details.loss.value_or(""),
        offline,
        offline.empty()
            ? ""
            : "They may stay offline until you run `ballast node replace NODE --accept-loss`.\n");
}

std::string recovery_command_line(const RecoveryDetails& details) {
    std::string line = "ballast quorum recover";
    for (const auto& node : details.lost.value_or(contract::Names())) {
        line += " --lost " + node;
    }
    return line;
}

// Shows the plan, and adds the operator's consent to the request. Returns the exit code.
int review_recovery(contract::RecoverQuorum& request, const Json::Value& body, const Reader& read,
                    const ClusterChoice& choice, Terminal& terminal) {
    const auto server = coordinator_of(choice);
    const auto plan = server ? plan_or_continue(body, choice, read.flag("dry-run"))
                             : std::unexpected(server.error());
    const auto found = contract::details_of<contract::RecoverQuorum>(plan);
    if (!found) {
        return report_error(terminal, found.error());
    }
    const auto& details = *found;
    terminal.result()["plan"] = (*plan)["details"];
    if (!details.copies.empty()) {
        terminal.write(metadata_copies_page(details, terminal) +
                       (details.loss_id ? recovery_page(details) : ""));
    }
    const auto checked = check_staged_plan(*plan);
    const auto code = checked ? "" : checked.error().code;
    const bool lacks_names = code == coordinator::kLostNotNamed;
    if (!checked && code != "NOT_CONFIRMED" && !(lacks_names && read.flag("dry-run"))) {
        return report_error(terminal, checked.error(),
                            lacks_names ? recovery_command_line(details) : "");
    }
    if (read.flag("dry-run")) {
        terminal.write(fmt::format(
            "\nSwitch off each lost node that has its old disk: one that does not answer "
            "can still be running behind a network partition.\nNothing was changed. If those disks "
            "are "
            "permanently lost, run: {}\n",
            recovery_command_line(details)));
    } else if (!read.flag("yes") &&
               !terminal.confirm("This cannot be undone, and no lost node may still be "
                                 "running with its old disk.",
                                 server->cluster)) {
        return report_error(
            terminal,
            {ErrorKind::refused, "the recovery was not confirmed, so nothing was changed", {}});
    }
    request.loss_id = details.loss_id.value_or("");
    return kExitDone;
}

int run_quorum_recover(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    auto lost = read.texts("lost");
    std::ranges::sort(lost);
    contract::RecoverQuorum request{.lost = lost};
    const auto body = [&] {
        return contract::request_body(
            request, read.text("reason").value_or("recover the controller quorum"));
    };
    const bool is_dry_run = read.flag("dry-run");
    if (is_dry_run || unfinished_operation(body(), choice).isNull()) {
        if (const int code = review_recovery(request, body(), read, choice, terminal);
            code != kExitDone || is_dry_run) {
            return code;
        }
    }
    return run_operation({.request = body(), .waiting = read_waiting(read)}, choice, terminal);
}

}  // namespace

std::vector<CommandSpec> quorum_rows() {
    return {{.path = "quorum recover",
             .run = run_quorum_recover,
             .summary = "Rebuild a KRaft quorum that lost most of its disks",
             .text = "Finds the newest surviving copy of the metadata log, on a controller or a "
                     "broker, and restarts the quorum from it. Changes that only the lost disks "
                     "had are lost. Every log that is replaced is kept on its node's volume.\nThe "
                     "command is refused while the quorum has a leader, or while a majority of the "
                     "voters have their disks. Switch off any lost node that Ballast cannot "
                     "reach. The operation continues after Ctrl-C or --timeout.",
             .options = {{.name = "lost",
                          .value = value(ValueKind::node, "NODE"),
                          .help = "A node whose disk is permanently lost",
                          .repeatable = true},
                         result_output()},
             .operation = OperationSpec{.waits = Waits::by_default,
                                        .plans = true,
                                        .timeout = "20m",
                                        .timeout_help = "How long to wait for the recovery"},
             .confirms = kDoNotAsk,
             .examples = {{"ballast quorum recover --dry-run", "Show the surviving copies"},
                          {"ballast quorum recover --lost kafka-1 --lost kafka-2",
                           "Recover without these disks"}},
             .exit_codes = {{0, "the quorum has a leader again, or the dry run found a way"},
                            {1, "the operation halted or was cancelled"},
                            {3, "the coordinator is not responding"},
                            {4, "refused: a recovery is not needed, possible or confirmed"},
                            {5, "the recovery did not finish before the timeout"}}}};
}

}  // namespace ballast::cli
