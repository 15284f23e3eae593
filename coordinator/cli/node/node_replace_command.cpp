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
#include "coordinator/contract/codec.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/platform/external_nodes.hpp"
#include "coordinator/platform/local/local_nodes.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "coordinator/reconcile/replace_stages.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

struct NodeReplacement {
    contract::ReplaceNode request;
    bool yes = false;  // do not ask for the cluster's name
    bool is_preview = false;
    std::string reason;
    bool waits = true;
    std::chrono::milliseconds timeout{0};  // begins after the prompt
    const ClusterChoice& choice;
    Terminal& terminal;

    Waiting waiting() const { return {.choice = waits, .deadline = {.timeout = timeout}}; }
};

void record_replacement(const contract::ReplaceNode::Details& details, Terminal& terminal) {
    if (details.node) {
        terminal.result()["node"] = *details.node;
        terminal.result()["data_loss"] = details.data_loss.value_or(false);
    }
}

// Shows what a plan loses, and then its refusal or the prompt. Returns the exit code.
int review_replacement(const NodeReplacement& replacement, const std::string& cluster,
                       const contract::ReplaceNode::Details& details, const Result<void>& checked) {
    auto& terminal = replacement.terminal;
    const bool loses_records = details.data_loss.value_or(false);
    record_replacement(details, terminal);
    if (details.warning) {
        print_warning(terminal, *details.warning);
    }
    if (details.loss) {
        print_warning(terminal, *details.loss);
    } else if (loses_records) {
        terminal.write_error(fmt::format("{} was the last in-sync replica of\n{}",
                                         replacement.request.node,
                                         details.partitions.value_or("")));
    }
    if (!checked) {
        return report_error(terminal, checked.error(), details.next.value_or(""));
    }
    if (replacement.is_preview) {
        terminal.result()["dry_run"] = true;
        terminal.write(fmt::format("dry run: {} can be replaced, and nothing was changed\n",
                                   replacement.request.node));
    } else if (loses_records && !replacement.yes &&
               !terminal.confirm("These records will be lost permanently.", cluster)) {
        return report_error(
            terminal,
            {ErrorKind::refused, "the loss was not confirmed, so nothing was changed", {}});
    }
    return kExitDone;
}

Result<agent_api::NodeReport> ask_replaced_broker(const NodeReplacement& replacement) {
    TRY(const auto cluster, direct_cluster(replacement.choice));
    TRY(const auto nodes, choose_nodes(cluster.nodes, {replacement.request.node}));
    return agent_api::ask_nodes(cluster.agents, nodes).front();
}

// Until the hosts have joined, the coordinator may lack the CA key that it needs to start it.
bool is_stopped_on_a_host(const NodeReplacement& replacement, const Json::Value& plan) {
    if (plan["node_control"] != "bundles") {
        return false;
    }
    const auto report = ask_replaced_broker(replacement);
    return report && !report->run_wanted();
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

bool has_accepted_loss(const Json::Value& goal) {
    return !goal["accepted_loss"].empty() || (goal.isMember("recovery") && goal["role"] == "kafka");
}

// An operation cannot accept a loss after it has started. The plan then says to cancel it first.
bool may_resume(const Json::Value& earlier, const contract::ReplaceNode& request) {
    const auto& goal = earlier["goal"];
    const bool accepts_more =
        request.accept_loss == true &&
        (goal["accepted_loss"].empty() ||
         goal["also_lost"] != text_array(request.also_lost.value_or(contract::Names())));
    return !earlier.isNull() && (is_moving(earlier) || !accepts_more);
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
    const auto body = [&] { return contract::request_body(request, replacement.reason); };
    if (const auto earlier = unfinished_operation(body(), choice);
        !replacement.is_preview && may_resume(earlier, request)) {
        terminal.result()["node"] = replacement.request.node;
        terminal.result()["data_loss"] = has_accepted_loss(earlier["goal"]);
    } else {
        const auto plan = plan_staged(body(), choice);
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
        const auto details = contract::details_of<contract::ReplaceNode>(*plan);
        if (!details) {
            return report_error(terminal, details.error());
        }
        if (replacement.is_preview) {
            record_replacement(*details, terminal);
            const int code = report_staged_dry_run(plan, terminal);
            terminal.failure().next = details->next.value_or(terminal.failure().next);
            return code;
        }
        if (const int code = review_replacement(replacement, server->cluster, *details,
                                                check_staged_plan(*plan));
            code != kExitDone) {
            return code;
        }
        // The operation must not accept more than the operator has seen.
        request.accept_loss = details->data_loss.value_or(false);
        request.loss_id = details->loss_id.value_or("");
    }
    const int code =
        run_operation({.request = body(), .waiting = replacement.waiting()}, choice, terminal);
    const auto operation = terminal.result().get("operation", Json::Value());
    if (replacement.waits && !operation.isNull() &&
        operation["goal"]["step"] != coordinator::kReplaceVote) {
        record_replaced_broker(replacement, code == kExitDone);
    }
    return replacement_exit_code(code, terminal.failure().code);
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
    const Deadline deadline{.timeout = replacement.timeout};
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

// Returns the exit code, or an error that has not been reported yet.
Result<int> replace_directly(const NodeReplacement& replacement) {
    auto& terminal = replacement.terminal;
    if (!replacement.is_preview) {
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
    TRY(const auto plan, prepare(context, replacement.request));
    const auto checked =
        plan.refusal ? Result<void>(std::unexpected(*plan.refusal)) : Result<void>();
    if (const int code = review_replacement(replacement, cluster.name, plan.details, checked);
        code != kExitDone || replacement.is_preview) {
        return code;
    }
    if (plan.goal.step != coordinator::kReplaceVote) {
        auto goal = plan.goal;
        goal.step = coordinator::kReplaceBroker;
        const auto done = run_replacement_stages(replacement, context, std::move(goal));
        const int code = done ? kExitDone : report_error(terminal, done.error());
        record_replaced_broker(replacement, done.has_value());
        if (!done || plan.goal.step == coordinator::kReplaceBroker) {
            return replacement_exit_code(code, terminal.failure().code);
        }
    }
    // Only a coordinator changes the voters. An older one can, and so can one that is back by now.
    Json::Value vote;
    vote["kind"] = "add-votes";
    vote["nodes"].append(replacement.request.node);
    vote["progress_deadline_seconds"] = 300;
    const auto waiting = replacement.waiting();
    // A coordinator that has just started gets a minute to learn the cluster's state.
    const auto begin = [&](const Coordinator& server) {
        Result<Json::Value> operation;
        repeat_until(std::chrono::minutes{1}, [&] {
            operation = begin_operation(server, vote, terminal);
            return operation || waiting.deadline.has_expired() ||
                   (operation.error().code != kNotKnown && !was_not_asked(operation.error()));
        });
        return operation;
    };
    return run_operation({.waiting = waiting, .begin = begin}, replacement.choice, terminal);
}

int run_node_replace(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    if (read.flag("lost-host")) {
        const auto checked = check_lost_host(read_lost_host(read), choice, terminal);
        return checked ? kExitDone : report_error(terminal, checked.error());
    }
    NodeReplacement replacement{
        .request = {.node = read.argument(),
                    .accept_loss = read.flag("accept-loss"),
                    .also_lost = read.texts("also-lost")},
        .yes = read.flag("yes"),
        .is_preview = read.flag("dry-run"),
        .reason = read.text("reason").value_or("replace " + read.argument()),
        .waits = !read.flag("no-wait"),
        .timeout = read.duration("timeout"),
        .choice = choice,
        .terminal = terminal};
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
        .options = {{.name = "accept-loss",
                     .value = flag(),
                     .help = "Accept the loss of records that only this broker had"},
                    {.name = "also-lost",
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
        .confirms = kDoNotAsk,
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
