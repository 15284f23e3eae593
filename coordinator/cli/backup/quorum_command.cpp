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
#include "coordinator/reconcile/recovery_plan.hpp"

namespace ballast::cli {
namespace {

std::string metadata_copies_page(const api::PlanDetails& details, const Terminal& terminal) {
    Table table({{"NODE"}, {"EPOCH", true}, {"OFFSET", true}, {"LAST WRITE"}, {"METADATA LOG"}});
    for (const auto& entry : *details.copies) {
        const auto copy = api::read<api::MetadataCopy>(entry).value_or(api::MetadataCopy());
        if (copy.last_write.is_set()) {
            table.add({{copy.node},
                       {std::to_string(*copy.epoch)},
                       {std::to_string(*copy.offset)},
                       {*copy.last_write},
                       {*details.source == copy.node ? "chosen" : "readable"}});
        } else {
            table.add({{copy.node},
                       {"-"},
                       {"-"},
                       {"-"},
                       {copy.problem.optional().value_or("empty"), Colour::red}});
        }
    }
    return table.render(terminal);
}

std::string offline_partitions_line(const api::Maybe<api::Names>& partitions,
                                    std::string_view title) {
    constexpr std::size_t kShown = 50;
    const auto& names = *partitions;
    std::string line;
    for (std::size_t i = 0; i < std::min(names.size(), kShown); ++i) {
        line += (i == 0 ? "" : ", ") + names[i];
    }
    if (names.size() > kShown) {
        line += fmt::format(" and {} more, which `-o json` lists", names.size() - kShown);
    }
    return line.empty() ? line : fmt::format("{}: {}\n", title, line);
}

std::string recovery_page(const api::PlanDetails& details) {
    const auto offline =
        offline_partitions_line(details.out_of_sync,
                                "Partitions whose surviving replicas are outside the ISR") +
        offline_partitions_line(details.without_replica, "Partitions without a surviving replica");
    return fmt::format(
        "\n{} becomes the only voter, with the metadata log of {}. The other controllers then "
        "rejoin.\n"
        "Ballast cannot tell whether the lost disks had more: {}.\n{}{}",
        *details.leader, *details.source, *details.loss, offline,
        offline.empty()
            ? ""
            : "They may stay offline until you run `ballast node replace NODE --accept-loss`.\n");
}

std::string recovery_command_line(const api::PlanDetails& details) {
    std::string line = "ballast quorum recover";
    for (const auto& node : *details.lost) {
        line += " --lost " + node;
    }
    return line;
}

Result<int> run_quorum_recover(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    auto lost = read.texts("lost");
    std::ranges::sort(lost);
    api::RecoverQuorumRequest request{
        .lost = lost, .reason = read.text("reason").value_or("recover the controller quorum")};
    const bool is_dry_run = read.flag("dry-run");
    TRY(const auto server, coordinator_of(choice));
    if (!is_dry_run && unfinished_operation(api::write(request), server)) {
        return run_operation({.request = api::write(request), .waiting = read_waiting(read)},
                             choice, terminal);
    }
    TRY(auto plan, plan_staged(api::write(request), choice));
    const auto& details = plan.details;
    terminal.result()["plan"] = api::write(details);
    if (!details.copies->empty()) {
        terminal.write(metadata_copies_page(details, terminal) +
                       (details.loss_id.is_set() ? recovery_page(details) : ""));
    }
    // The request gets the ID of the loss only after the consent, and a dry run finds the lost
    // nodes.
    const auto code = *plan.refusal->code;
    if (code == "NOT_CONFIRMED" || (code == coordinator::kLostNotNamed && is_dry_run)) {
        plan.refusal = std::nullopt;
        std::erase_if(plan.preview.edit().refusals,
                      [&](const Objection& one) { return one.code == code; });
        plan.preview.edit().warnings.emplace_back(
            "switch off each lost node that has its old disk: one that does not answer can still "
            "be running behind a network partition");
    } else if (code == coordinator::kLostNotNamed) {
        return report_error(terminal, check_staged_plan(plan).error(),
                            recovery_command_line(details));
    }
    request.loss_id = *details.loss_id;
    TRY(const int ended, run_staged(request, plan, server.cluster, {.waiting = read_waiting(read)},
                                    read, choice, terminal));
    if (is_dry_run) {
        terminal.write(
            fmt::format("Nothing was changed. If those disks are permanently lost, run: {}\n",
                        recovery_command_line(details)));
    }
    return ended;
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
             .risks = {Risk::loss},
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
