// node replace: a broker whose disks are lost comes back under its id, and is filled by the others.
#include <fmt/format.h>
#include <json/value.h>

#include "common/agent_api/at_once.hpp"
#include "common/base/json.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/node/lost_host.hpp"
#include "coordinator/cli/node/node_result.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/platform/external_nodes.hpp"
#include "coordinator/platform/local/local_nodes.hpp"
#include "coordinator/preview/plan_previews.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "coordinator/reconcile/replace_stages.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

struct NodeReplacement {
    api::ReplaceNodeRequest request;
    const Reader& read;
    const ClusterChoice& choice;
    Terminal& terminal;

    Waiting waiting() const { return read_waiting(read); }
};

Result<agent_api::NodeReport> ask_replaced_broker(const NodeReplacement& replacement) {
    TRY(const auto cluster, direct_cluster(replacement.choice));
    TRY(const auto nodes, choose_nodes(cluster.nodes, {replacement.request.node}));
    return agent_api::ask_nodes(cluster.agents, nodes).front();
}

// Until the hosts have joined, the coordinator may lack the CA key that it needs to start it.
bool is_stopped_on_a_host(const NodeReplacement& replacement, const api::StagedPlan& plan) {
    if (plan.node_control != "bundles") {
        return false;
    }
    const auto report = ask_replaced_broker(replacement);
    return report && !report->run_wanted();
}

// The plan itself refuses a loss without its flag, and says what else to try.
int run_replacement(const NodeReplacement& replacement, const api::StagedPlan& plan,
                    const SendChange& send) {
    auto& terminal = replacement.terminal;
    if (plan.details.node.is_set()) {
        terminal.result()["node"] = *plan.details.node;
        terminal.result()["data_loss"] = *plan.details.data_loss;
    }
    const auto code = run_plan(plan, "yes", replacement.read, terminal, send);
    return code ? *code : report_error(terminal, code.error(), *plan.details.next);
}

// Adds the broker's state to the result.
void record_replaced_broker(const NodeReplacement& replacement, bool is_done) {
    auto& terminal = replacement.terminal;
    NodeResult result{
        .name = replacement.request.node, .state = node_state::kServing, .message = "running"};
    if (is_done) {
        terminal.write(
            progress_line(terminal, result.name, Colour::green, result.state, result.message) +
            "\n");
    } else {
        const auto report = ask_replaced_broker(replacement);
        result.state = report ? report->state : node_state::kUnknown;
        result.ok = report && report->ready;
        result.accepted = report && report->run_wanted();
        result.message = terminal.failure().message;
    }
    record_node(terminal, result);
}

int replacement_exit_code(int code, const std::string& failure) {
    if (code == kExitNo && failure == coordinator::kReplaceUnreachable) {
        return kExitUnreachable;
    }
    const bool is_refused = failure == coordinator::kLossNotAccepted ||
                            failure == coordinator::kReplaceRefused ||
                            failure == "OPERATION_ACTIVE";
    return code == kExitNo && is_refused ? kExitRefused : code;
}

// An operation cannot accept a loss after it has started. The plan then says to cancel it first.
bool may_resume(const api::Operation& earlier, const api::ReplaceNodeRequest& request) {
    const bool accepts_more =
        *request.accept_loss &&
        (earlier.goal->accepted_loss->empty() || *earlier.goal->also_lost != *request.also_lost);
    return is_moving(earlier.state) || !accepts_more;
}

// Returns nothing if the coordinator does not answer at all, or cannot start this broker.
std::optional<int> replace_through_coordinator(const NodeReplacement& replacement) {
    auto& terminal = replacement.terminal;
    const auto& choice = replacement.choice;
    const auto folder = find_cluster(choice.name, choice.dir);
    if (const auto absence = folder ? coordinator_absence(*folder) : std::nullopt) {
        choice.on_acting_directly(*absence);
        return std::nullopt;
    }
    const auto server = coordinator_of(choice);
    if (!server) {
        return report_error(terminal, server.error());
    }
    auto request = replacement.request;
    const auto follow = [&] {
        const auto waiting = replacement.waiting();
        const int code =
            run_operation({.request = api::write(request), .waiting = waiting}, choice, terminal);
        if (const auto operation = last_operation(terminal);
            waiting.waits() && !operation.id.empty() &&
            operation.goal->step != coordinator::kReplaceVote) {
            record_replaced_broker(replacement, code == kExitDone);
        }
        return replacement_exit_code(code, terminal.failure().code);
    };
    if (const auto earlier = unfinished_operation(api::write(request), *server);
        earlier && !replacement.read.flag("dry-run") && may_resume(*earlier, request)) {
        const auto& goal = *earlier->goal;
        terminal.result()["node"] = request.node;
        terminal.result()["data_loss"] =
            !goal.accepted_loss->empty() || (goal.recovery.is_set() && goal.role == "kafka");
        return follow();
    }
    const auto plan = plan_staged(api::write(request), choice);
    if (!plan) {
        return report_error(terminal, plan.error());
    }
    if (is_stopped_on_a_host(replacement, *plan)) {
        choice.on_acting_directly(
            {ErrorKind::refused,
             "the coordinator cannot start a stopped broker on a host that has not joined",
             {}});
        return std::nullopt;
    }
    return run_replacement(replacement, *plan, [&](const Accepted& /*accepted*/) {
        // The operation must not accept more than the plan has named.
        request.accept_loss = *plan->details.data_loss;
        request.loss_id = *plan->details.loss_id;
        return follow();
    });
}

// Runs the coordinator's stages in this process, without a journal.
Result<void> run_replacement_stages(const NodeReplacement& replacement,
                                    coordinator::ActionContext context, coordinator::Goal goal) {
    constexpr auto kKind = coordinator::OperationKind::replace_node;
    constexpr std::chrono::milliseconds kStep{100};
    coordinator::Operation operation;
    operation.work.kind = kKind;
    operation.staged = coordinator::plan_stages(kKind, std::move(goal));
    const coordinator::OperationBook book;
    coordinator::StageMemory memory;
    const SystemClock clock;
    const auto deadline = replacement.waiting().deadline;
    InterruptWait interrupts;
    while (acts(operation.state)) {
        if (deadline.has_expired()) {
            return std::unexpected(timeout_error(deadline, replacement.request.node, kRunAgain));
        }
        if (interrupts.wait(kStep)) {
            return fail(ErrorKind::io, fmt::format("interrupted while waiting; {}", kRunAgain));
        }
        TRY(context.instances, context.platform.observe());
        const auto action = reconcile(operation, memory,
                                      {context.view, context.document, context.instances, book,
                                       clock.steady(), clock.wall()});
        if (action) {
            auto report = run_action(context, operation, *action);
            const auto notes = report ? report->notes : std::vector<std::string>();
            for (const auto& note : notes) {
                replacement.terminal.write(note + "\n");
            }
            note_outcome(memory, *action, std::move(report), clock.steady());
        }
    }
    if (operation.state != coordinator::OperationState::done) {
        return fail(ErrorKind::io, operation.message, operation.code);
    }
    return {};
}

// Only a coordinator changes the voters, and it may be back by now.
int add_vote(const NodeReplacement& replacement) {
    const auto vote = api::write(api::VotesRequest{.kind = "add-votes",
                                                   .nodes = {replacement.request.node},
                                                   .progress_deadline_seconds = 300});
    const auto waiting = replacement.waiting();
    // A coordinator that has just started gets a minute to learn the cluster's state.
    const auto begin = [&](const Coordinator& server) {
        Result<api::Operation> operation;
        repeat_until(std::chrono::minutes{1}, [&] {
            operation = begin_operation(server, vote, replacement.terminal);
            return operation || waiting.deadline.has_expired() ||
                   (operation.error().code != kNotKnown && !was_not_asked(operation.error()));
        });
        return operation;
    };
    return run_operation({.waiting = waiting, .begin = begin}, replacement.choice,
                         replacement.terminal);
}

Result<int> replace_directly(const NodeReplacement& replacement) {
    auto& terminal = replacement.terminal;
    if (!replacement.read.flag("dry-run")) {
        TRY_VOID(check_waits(replacement.waiting(), "no coordinator can run this replacement"));
    }
    TRY(const auto cluster, direct_cluster(replacement.choice));
    const auto platform =
        runs_elsewhere(cluster.folder)
            ? make_external_nodes(is_on_machines(cluster.folder) ? coordinator::NodeControl::bundles
                                                                 : coordinator::NodeControl::chart)
            : coordinator::make_local_nodes(cluster.folder);
    const coordinator::ClusterView nothing_seen;
    TRY(const auto context, make_action_context(cluster, *platform, nothing_seen));
    TRY(const auto prepared, prepare(context, replacement.request));
    auto plan = plan_message(coordinator::OperationKind::replace_node, prepared);
    plan.preview = staged_preview(plan);
    return run_replacement(replacement, plan, [&](const Accepted& /*accepted*/) {
        if (prepared.goal.step == coordinator::kReplaceVote) {
            return add_vote(replacement);
        }
        auto goal = prepared.goal;
        goal.step = coordinator::kReplaceBroker;
        const auto done = run_replacement_stages(replacement, context, std::move(goal));
        const int code = done ? kExitDone : report_error(terminal, done.error());
        record_replaced_broker(replacement, done.has_value());
        return !done || prepared.goal.step == coordinator::kReplaceBroker
                   ? replacement_exit_code(code, terminal.failure().code)
                   : add_vote(replacement);
    });
}

int run_node_replace(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    if (read.flag("lost-host")) {
        const auto checked = check_lost_host(read_lost_host(read), choice, terminal);
        return checked ? kExitDone : report_error(terminal, checked.error());
    }
    const NodeReplacement replacement{
        {.node = read.argument(),
         .accept_loss = read_consent(read).loss,
         .also_lost = read.texts("also-lost"),
         .reason = read.text("reason").value_or("replace " + read.argument())},
        read,
        choice,
        terminal};
    if (const auto code = replace_through_coordinator(replacement)) {
        return *code;
    }
    const auto code = replace_directly(replacement);
    return code ? *code : report_error(terminal, code.error());
}

CommandSpec node_replace_spec() {
    return {
        .path = "node replace",
        .run = run_node_replace,
        .summary = "Rebuild a node that lost its disks or metadata log",
        .text =
            "Starts the broker with empty log directories and its existing broker ID. It then "
            "replicates its partitions from the other brokers.\nIf the broker was the last in-sync "
            "replica of a partition, records are permanently lost. In that case the command lists "
            "the affected partitions and changes nothing. With --accept-loss, an out-of-sync "
            "replica becomes the leader (unclean leader election), and partitions without another "
            "replica start empty. This is refused while another replica is offline, because that "
            "replica may have newer records.\nIf only the KRaft metadata log of a broker or "
            "controller is damaged, the command sets that log aside and keeps the partitions. The "
            "quorum must have a leader. A voter leaves the voters until it has copied the metadata "
            "again. The same applies to a disk that returns after `ballast quorum recover`; a "
            "broker then needs --accept-loss, because it may have newer records.\nThe coordinator "
            "runs the replacement as an "
            "operation, "
            "which continues after Ctrl-C or --timeout. If no coordinator responds, this command "
            "performs the same steps itself.\nIn Kubernetes, --lost-host replaces a broker, "
            "controller or ZooKeeper server whose machine is switched off for good. It deletes the "
            "pod and the claims of its local volumes with your own kubectl permissions, so it "
            "needs a context. It is refused while the node's agent responds.",
        .arguments = {{.value = value(ValueKind::node, "NODE"),
                       .help = "A node name, such as kafka-0",
                       .required = true}},
        .options = {{.name = "also-lost",
                     .value = value(ValueKind::node, "NODE"),
                     .help = "Another broker whose offline replicas are permanently lost",
                     .repeatable = true},
                    {.name = "lost-host",
                     .value = value(ValueKind::text, "HOST"),
                     .help = "The Kubernetes node that is gone with the local volumes"},
                    result_output()},
        .operation =
            OperationSpec{.waits = Waits::by_default,
                          .plans = true,
                          .timeout = "10m",
                          .timeout_help = "How long to wait for the broker to become ready"},
        .confirms = "With --lost-host, confirm that the machine is switched off for good",
        .risks = {Risk::loss},
        .examples = {{"ballast node replace kafka-2",
                      "Rebuild a broker if no records would be lost"},
                     {"ballast node replace kafka-2 --accept-loss",
                      "Rebuild it even if records are lost"}},
        .exit_codes = {{0, "the broker is serving and is replicating its partitions"},
                       {1, "the broker failed to start or does not exist"},
                       {3, "no broker is responding"},
                       {4, "refused: records would be lost, or the broker has not lost its data"},
                       {5, "the broker was not ready before the timeout"}}};
}

}  // namespace

std::vector<CommandSpec> node_replace_rows() {
    return {node_replace_spec()};
}

}  // namespace ballast::cli
