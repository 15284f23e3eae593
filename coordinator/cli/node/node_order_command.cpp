// `ballast node stop`, `start`, `restart`, `hold` and `release`.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/node/node_result.hpp"
#include "coordinator/cli/node/orders.hpp"
#include "coordinator/cli/node/several_nodes.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"

namespace ballast::cli {
namespace {

// What the single values do not tell.
std::optional<UsageError> usage_problem(const Reader& read) {
    const std::string path(read.path());
    const auto force_after = read.duration("force-after");
    if (read.flag("force-after") &&
        (force_after < std::chrono::seconds(1) || force_after > std::chrono::hours(24))) {
        return UsageError{path, "--force-after must be from 1s to 24h", {}};
    }
    if (utf8_length(read.text("reason").value_or("")) > agent_api::kLongestReason) {
        return UsageError{
            path,
            fmt::format("--reason can have at most {} characters", agent_api::kLongestReason),
            {}};
    }
    if (read.flag("no-wait") && path == "node restart" && read.all_arguments().size() > 1) {
        return UsageError{path, "a restart of several nodes must wait for each node in turn",
                          "omit --no-wait, or specify a single node"};
    }
    return std::nullopt;
}

std::optional<int> restart_by_coordinator(const OrderRequest& request, const Reader& read,
                                          const std::vector<NodeIdentity>& nodes,
                                          const ClusterChoice& choice, Terminal& terminal) {
    const auto body =
        api::write(granted(api::RestartRequest{.nodes = to_vector(nodes, &NodeIdentity::name),
                                               .reason = request.reason},
                           {}, read));
    const auto line = [&](const std::string& name, SteadyTime::duration took) {
        record_node(terminal,
                    {.name = name, .state = node_state::kServing, .message = "restarted"});
        return progress_line(terminal, name, Colour::green, node_state::kServing,
                             "restarted, " + seconds_text(took));
    };
    return have_done(
        choice,
        {.request = body, .waiting = {.deadline = {.timeout = request.timeout}}, .line = line},
        terminal);
}

// The sick nodes come first, because the healthy ones may not be safe to stop without them.
int restart_several(const OrderPorts& ports, OrderRequest request, std::vector<NodeIdentity> nodes,
                    const Reader& read, const ClusterChoice& choice) {
    const auto began = ports.clock.steady();
    if (const int code = restart_sick_nodes(ports, request, nodes);
        code != kExitDone || nodes.empty()) {
        return code;
    }
    request.timeout -= std::chrono::floor<std::chrono::seconds>(ports.clock.steady() - began);
    // An operation neither kills a JVM nor skips a check.
    const auto code = request.force || request.force_after
                          ? std::nullopt
                          : restart_by_coordinator(request, read, nodes, choice, ports.terminal);
    return code ? *code : give_orders(ports, request, nodes);
}

Result<int> preview_node_order(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    if (read.flag("force")) {
        return fail(ErrorKind::invalid, "--force skips the checks that --dry-run shows");
    }
    TRY(const auto chosen, find_nodes(choice, read.all_arguments()));
    const auto names = to_vector(chosen.nodes, &NodeIdentity::name);
    const auto stop =
        granted(api::StopReservationRequest{.nodes = names, .dry_run = true}, {}, read);
    return report_dry_run(
        read.path() == "node start"
            ? ask_for_preview(choice, "/v1/plan/start", api::write(api::NodesPlanRequest{names}))
            : ask_for_preview(choice, "/v1/stop-reservations", api::write(stop)),
        terminal);
}

Result<int> run_node_order_command(const Reader& read, const ClusterChoice& choice,
                                   Terminal& terminal) {
    if (read.flag("dry-run")) {
        return preview_node_order(read, choice, terminal);
    }
    if (const auto problem = usage_problem(read)) {
        return report_usage(terminal, *problem);
    }
    TRY(const auto chosen, find_nodes(choice, read.all_arguments()));
    TRY(const auto agents, agents_of(chosen.folder));
    const SystemClock clock;
    InterruptWait interrupts;
    // The parser takes no other verb.
    OrderRequest request{
        .verb = agent_api::parse_verb(split(read.path(), ' ').back()).value(),
        .reason = read.text("reason").value_or(""),
        .force_after = {},
        .wait = !read.flag("no-wait"),
        .timeout = read.duration("timeout"),
        .force = read.flag("force"),
        .policy = coordinator::StopPolicy::of(read_consent(read)),
        .waits_for_turn = read.path() == "node restart" && chosen.nodes.size() > 1};
    if (read.flag("force-after")) {
        request.force_after = std::chrono::ceil<std::chrono::seconds>(read.duration("force-after"));
    }
    const OrderPorts ports{.agents = agents,
                           .clock = clock,
                           .terminal = terminal,
                           .pause = [&](auto time) { return interrupts.wait(time); },
                           .judge_stop = make_stop_judge(choice, chosen.folder, agents)};
    return request.waits_for_turn ? restart_several(ports, request, chosen.nodes, read, choice)
                                  : give_orders(ports, request, chosen.nodes);
}

OptionSpec force_after_option() {
    return {.name = "force-after",
            .value = value(ValueKind::duration, "DURATION"),
            .help =
                "Send SIGKILL if the JVM is still running this long after it was asked to stop, 1s "
                "to 24h (default: never). A killed broker runs log recovery at its next start"};
}

OptionSpec force_option() {
    return {.name = "force",
            .value = flag(),
            .help =
                "Go ahead although that is not safe or not known to be safe, or the node could not "
                "start again. The coordinator is not asked"};
}

std::vector<OptionSpec> order_options(bool ends_jvm) {
    return ends_jvm ? std::vector{force_option(), force_after_option(), result_output()}
                    : std::vector{result_output()};
}

constexpr OperationSpec order_operation(bool restarts = false, bool plans = false) {
    return {.waits = Waits::by_default,
            .plans = plans,
            .restarts = restarts,
            .timeout = "10m",
            .timeout_help = "How long to wait for all nodes to reach the requested state",
            .unavailable_help =
                "Accept downtime for partitions, or a quorum, that can never spare the node"};
}

std::vector<ArgumentSpec> one_or_more_nodes() {
    auto nodes = any_nodes();
    nodes.required = true;
    return {nodes};
}

std::vector<ExitCodeSpec> order_exit_codes(std::string_view done) {
    return {{0, done},
            {1,
             "the start is blocked (HELD), another command superseded this one, the wait was "
             "interrupted, or the node does not exist"},
            {3, "an agent is not responding, or it is not known whether a stop is safe"},
            {4, "the request was refused; the error includes a code, such as NOT_SAFE or ON_HOLD"},
            {5, "the timeout expired; a request that was already accepted remains in effect"}};
}

CommandSpec node_stop_spec() {
    return {
        .path = "node stop",
        .run = run_node_order_command,
        .summary = "Stop nodes and keep them stopped",
        .text =
            "Shuts down each node's JVM gracefully. A broker that is still starting gets 60 "
            "seconds to finish first. If it is still recovering its logs after that, it repeats "
            "the whole recovery at its next start.\nThe stop is refused unless `ballast may-stop` "
            "allows it, or the node serves nobody. The node stays stopped "
            "across agent restarts and `ballast up` until you run `ballast node start`.",
        .arguments = one_or_more_nodes(),
        .options = order_options(true),
        .operation = order_operation(true, true),
        .examples = {{"ballast node stop kafka-1 --reason 'disk replaced'",
                      "Stop a broker and record why"},
                     {"ballast node stop kafka-1 --force-after 5m",
                      "Kill the JVM if it has not stopped after 5 minutes"}},
        .exit_codes = order_exit_codes("the nodes are stopped")};
}

CommandSpec node_start_spec() {
    return {
        .path = "node start",
        .run = run_node_order_command,
        .summary = "Start nodes that are stopped or blocked (HELD)",
        .text =
            "Starts each node and resets its restart limit. All pre-start safety checks still run, "
            "so a node stays HELD if the cause has not been fixed.",
        .arguments = one_or_more_nodes(),
        .options = order_options(false),
        .operation = order_operation(false, true),
        .examples = {{"ballast node start kafka-1", "Start a broker and wait until it is ready"}},
        .exit_codes = order_exit_codes("the nodes are ready")};
}

CommandSpec node_restart_spec() {
    return {
        .path = "node restart",
        .run = run_node_order_command,
        .summary = "Restart nodes one at a time",
        .text =
            "Restarts each node's JVM and waits until it is ready before moving on to the next "
            "node. The command stops at the first failure.\nThe restart of a single node is "
            "refused unless `ballast may-stop` allows it, or the node serves nobody.\nOf several "
            "nodes, those that are "
            "not healthy restart first, and each node waits until it is safe to stop. A "
            "coordinator operation (see `ballast operations`) restarts the healthy ones, so Ctrl-C "
            "and --timeout stop only the wait. With --force or --force-after, or if the "
            "coordinator is down, the command restarts them itself.",
        .arguments = one_or_more_nodes(),
        .options = order_options(true),
        .operation = order_operation(true),
        .examples = {{"ballast node restart kafka-0 kafka-1 kafka-2",
                      "Restart three brokers in turn"}},
        .exit_codes = order_exit_codes("the nodes were restarted and are ready")};
}

CommandSpec node_hold_spec() {
    return {.path = "node hold",
            .run = run_node_order_command,
            .summary = "Put nodes on hold",
            .text =
                "Leaves each node's JVM as it is. Until you run `ballast node release`, nothing "
                "except `ballast down` starts, stops or restarts the JVM, and such requests are "
                "refused with ON_HOLD.",
            .arguments = one_or_more_nodes(),
            .options = order_options(false),
            .operation = order_operation(),
            .examples = {{"ballast node hold kafka-1 --reason 'analyzing a heap dump'",
                          "Keep Ballast from restarting a broker"}},
            .exit_codes = order_exit_codes("the nodes are on hold")};
}

CommandSpec node_release_spec() {
    return {
        .path = "node release",
        .run = run_node_order_command,
        .summary = "Release the hold on nodes",
        .text =
            "Resumes normal supervision. If a node should be running but is not, it is started.",
        .arguments = one_or_more_nodes(),
        .options = order_options(false),
        .operation = order_operation(),
        .examples = {{"ballast node release kafka-1", "Return a broker to normal supervision"}},
        .exit_codes = order_exit_codes(
            "the holds are released, and the nodes that should be running are ready")};
}

}  // namespace

std::vector<CommandSpec> node_order_rows() {
    return {node_stop_spec(), node_start_spec(), node_restart_spec(), node_hold_spec(),
            node_release_spec()};
}

}  // namespace ballast::cli
