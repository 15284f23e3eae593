// health, top, may-stop and dashboard.
#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/http/target.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/client/pod_command.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/status/pages.hpp"
#include "coordinator/cli/status/top_clients.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/host/client/suggestion.hpp"

namespace ballast::cli {
namespace {

// Nodes are looked up first: a slip of the pen gets the names that there are.
Result<std::string> may_stop_target(const ClusterChoice& choice, std::vector<std::string> nodes,
                                    const std::string& rack) {
    if (nodes.empty() == rack.empty()) {
        return fail(ErrorKind::invalid, "name either one or more nodes, or a rack with --rack");
    }
    if (!rack.empty()) {
        return http::make_target("/v1/may-stop", {{"rack", rack}});
    }
    for (auto& node : nodes) {
        if (const auto id = parse_integer(node)) {
            TRY(const auto all, find_nodes(choice, {}));
            const auto controller = std::ranges::find_if(all.nodes, [&](const NodeIdentity& one) {
                return one.role == Role::controller && one.id == *id;
            });
            node = controller == all.nodes.end() ? fmt::format("kafka-{}", node) : controller->name;
        }
    }
    TRY_VOID(find_nodes(choice, nodes));
    std::string target = "/v1/may-stop";
    for (const auto& node : nodes) {
        target += (target.contains('?') ? "&node=" : "?node=") + node;
    }
    return target;
}

// The table also shows the controller quorum, which only /v1/cluster has.
Result<Json::Value> ask_top(const Coordinator& coordinator, OutputFormat format) {
    TRY(auto nodes, ask_coordinator(coordinator, {.target = "/v1/nodes"}));
    if (!is_structured(format)) {
        TRY(const auto cluster, ask_coordinator(coordinator, {.target = "/v1/cluster"}));
        nodes["controllers"] = cluster["controllers"];
    }
    return nodes;
}

Result<int> watch_top(const Coordinator& coordinator, OutputFormat format, Terminal& terminal) {
    constexpr std::chrono::seconds kPeriod{1};
    InterruptWait interrupts;
    LiveArea area(terminal);
    do {
        TRY(const auto nodes, ask_top(coordinator, format));
        if (is_structured(format)) {
            terminal.write(stream_item(nodes, format));
        } else if (terminal.is_tty()) {
            area.show(to_live_lines(top_page(nodes, terminal)));
        } else {
            terminal.write(top_page(nodes, terminal) + "\n");
        }
    } while (!terminal.reader_gone() && !interrupts.wait(kPeriod));
    return kExitDone;
}

Result<int> run_health(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto health, ask(choice, {.target = "/v1/health?catch_up=true"}));
    const Page page = [](const Json::Value& told, const Terminal& shown) {
        return suggest_for(told["cluster"].asString(), health_page(told, shown));
    };
    print(health, read.output(), page, terminal);
    const auto verdict = health["verdict"].asString();
    return verdict == "OK" ? kExitDone : verdict == "UNKNOWN" ? kExitUnreachable : kExitNo;
}

Result<int> run_top(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY_VOID(check_top_options(read));
    TRY(const auto coordinator, coordinator_of(choice));
    if (read.flag("clients")) {
        return run_top_clients(read, coordinator, terminal);
    }
    if (read.flag("watch")) {
        return watch_top(coordinator, read.output(), terminal);
    }
    const auto nodes = ask_top(coordinator, read.output());
    return print_or_report(nodes, read.output(), top_page, terminal);
}

Result<int> run_may_stop(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto target,
        may_stop_target(choice, read.all_arguments(), read.text("rack").value_or("")));
    TRY(const auto answer, ask(choice, {.target = target}));
    print(answer, read.output(), may_stop_page, terminal);
    const auto said = answer["answer"].asString();
    return said == "yes" ? kExitDone : said == "no" ? kExitRefused : kExitUnreachable;
}

Result<int> run_dashboard(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(auto coordinator, coordinator_of(choice));
    if (read.flag("token-stdin")) {
        TRY(coordinator.token, read_offered_token("-"));
        coordinator.has_named_token = false;
    }
    TRY(auto answer,
        ask_coordinator(coordinator,
                        {.method = "POST",
                         .target = read.flag("read-records") ? "/v1/login-links?read_records=true"
                                                             : "/v1/login-links",
                         .body = "{}"}));
    answer["url"] = url_of(coordinator) + answer["path"].asString();
    const auto release = release_of(choice);
    if (release && read.output() == OutputFormat::text) {
        terminal.write_error(
            fmt::format("note: to open this link, run `kubectl port-forward -n {} "
                        "deploy/{}-coordinator 8080`\n",
                        release->name_space, release->name));
    }
    print(
        answer, read.output(),
        [](const Json::Value& told, const Terminal&) { return told["url"].asString() + "\n"; },
        terminal);
    return kExitDone;
}

CommandSpec health_spec() {
    return {.path = "health",
            .run = run_health,
            .summary = "Check the health of the cluster",
            .text =
                "Prints a verdict, the findings behind it, and the nodes that are not safe to "
                "restart. Each finding has a code, a message and the next step.\nThe verdict is "
                "OK, DEGRADED (something is missing, but no data is at risk now), UNSAFE (data "
                "cannot be written or read, or the next failure may lose data) or UNKNOWN (the "
                "coordinator does not know enough about the cluster state).",
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast health", "Check the cluster"},
                         {"ballast health -o json | jq -r '.findings[].code'",
                          "List the finding codes, for example for an alert"}},
            .exit_codes = {{0, "the verdict is OK"},
                           {1, "the verdict is DEGRADED or UNSAFE"},
                           {3, kNoCoordinator}}};
}

CommandSpec top_spec() {
    return {.path = "top",
            .run = run_top,
            .summary = "Show leaders, ISR and disk usage for each node",
            .text =
                "Shows the leaders, partitions, ISR state and disk usage of each broker, followed "
                "by the KRaft controller quorum, or by the ZooKeeper servers and their latency. "
                "LAST-SEEN is the number of seconds since the coordinator last heard from the "
                "node. A dash means that the value is unknown.\nWith --clients, it measures the "
                "bytes that each user or client ID writes and reads, and its REQUEST-TIME in "
                "percent of one broker thread. Kafka counts these only while a quota exists, so "
                "the coordinator sets one that limits nobody, and removes it afterwards.",
            .options = {output({"table", "json", "yaml"}),
                        {.letter = 'w',
                         .name = "watch",
                         .value = flag(),
                         .help = "Refresh every second until Ctrl-C"},
                        {.name = "clients",
                         .value = flag(),
                         .help = "Show which clients cause the load"},
                        {.name = "by",
                         .value = choice("NAME", {"user", "client-id"}),
                         .help = "What distinguishes the clients; the default is user"},
                        {.name = "for",
                         .value = duration("TIME", 15, 300),
                         .help = "How long to measure the clients; the default is 30s"}},
            .examples = {{"ballast top --watch", "Keep the tables up to date"},
                         {"ballast top --clients", "Find the users that cause the load"},
                         {"ballast top --clients --by client-id --for 1m",
                          "Do the same for clients that do not authenticate"}},
            .exit_codes = {{0, "the tables were printed"},
                           {1, "the measurement of the clients failed or was cancelled"},
                           {3, kNoCoordinator},
                           {4, "the clients cannot be measured now, or the cluster is attached"}}};
}

CommandSpec may_stop_spec() {
    return {.path = "may-stop",
            .run = run_may_stop,
            .summary = "Check whether nodes can be stopped safely",
            .text =
                "Answers yes only if, with all of these nodes stopped together, every partition "
                "keeps min.insync.replicas and the controller quorum or ZooKeeper ensemble keeps "
                "its majority. The answer is based on what Kafka and the agents report, and is "
                "never yes if that state is unknown. Any other answer lists its reasons.\n"
                "With --rack, it answers whether that holds if all nodes of the rack or zone fail "
                "together. A voter whose rack is not known makes the answer unknown.",
            .arguments = {{.value = value(ValueKind::maybe_node, "NODE"),
                           .help = "A node name, such as kafka-0 or zookeeper-1, or the ID of a "
                                   "broker or controller",
                           .required = false,
                           .many = true}},
            .options = {{.name = "rack",
                         .value = value(ValueKind::text, "NAME"),
                         .help = "Check the failure of this rack or zone instead of named nodes"},
                        output({"text", "json", "yaml"})},
            .examples = {{"ballast may-stop kafka-1", "Check one broker"},
                         {"ballast may-stop --rack zone-a", "Check that a zone may fail"}},
            .exit_codes = {{0, "the nodes can be stopped"},
                           {1, "there is no such node"},
                           {3, kNoCoordinator},
                           {4, "stopping the nodes would put partitions or the quorum at risk"}}};
}

CommandSpec dashboard_spec() {
    return {.path = "dashboard",
            .run = run_dashboard,
            .summary = "Print a one-time login link for the dashboard",
            .text =
                "The dashboard shows and manages nodes, topics, consumer groups, operations and "
                "access. The link logs in one browser, with the rights of the CLI's token. The "
                "coordinator of a local cluster serves the dashboard only on this host. For a "
                "Kubernetes context, the command forwards a local port to the dashboard until you "
                "press Ctrl-C.",
            .options = {{.name = "token-stdin",
                         .value = flag(),
                         .help = "Log in with the token that is on standard input"},
                        {.name = "read-records",
                         .value = flag(),
                         .help = "Also allow reading the records of all topics; for operators"},
                        output({"text", "json", "yaml"})},
            .examples = {{"xdg-open \"$(ballast dashboard)\"", "Open the dashboard in a browser"}},
            .exit_codes = {{0, "the link was printed"}, {3, kNoCoordinator}}};
}

}  // namespace

std::vector<CommandSpec> overview_rows() {
    return {health_spec(), top_spec(), may_stop_spec(), dashboard_spec()};
}

}  // namespace ballast::cli
