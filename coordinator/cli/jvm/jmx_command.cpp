#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/base/json.hpp"
#include "common/http/target.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/jvm/bean_page.hpp"
#include "coordinator/cli/jvm/bean_words.hpp"
#include "coordinator/cli/jvm/optional_arguments.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kJmxLimit{15};  // the agent gives up before
constexpr JsonLimits kPage{.bytes = std::size_t{16} << 20U};

// The beans of one node, page by page.
struct NodeBeans {
    NodeIdentity node;
    std::string next;  // where its next page begins
    bool done = false;
    std::uint64_t matching = 0;
    std::optional<Error> error;
};

http::ClientRequest request_of(const BeanOrder& order, const std::string& after) {
    std::map<std::string, std::string> query;
    if (!order.pattern.empty()) {
        query["pattern"] = order.pattern;
    }
    if (!after.empty()) {
        query["after"] = after;
    }
    auto target = http::make_target("/v1/jmx", query);
    for (const auto& attribute : order.attributes) {
        const auto one = http::make_target("", {{"attribute", attribute}});
        target += (target.contains('?') ? "&" : "?") + one.substr(1);
    }
    return {.target = std::move(target)};
}

Result<void> take_page(const Result<std::string>& answer, NodeBeans& from, Json::Value& beans) {
    TRY(const std::string text, answer);
    TRY(Json::Value page, parse_json(text, kPage));
    for (auto& bean : page["beans"]) {
        bean["node"] = from.node.name;
        beans.append(std::move(bean));
    }
    from.matching = page["matching"].asUInt64();
    from.next = page["next"].asString();
    from.done = from.next.empty();
    return {};
}

// All nodes at once, until each has told all.
Json::Value ask_all(const agent_api::Agents& agents, const BeanOrder& order,
                    std::vector<NodeBeans>& nodes) {
    Json::Value beans(Json::arrayValue);
    while (!std::ranges::all_of(nodes, &NodeBeans::done)) {
        std::vector<NodeIdentity> identities;
        std::vector<NodeBeans*> asked;
        for (auto& node : nodes) {
            if (!node.done) {
                identities.push_back(node.node);
                asked.push_back(&node);
            }
        }
        const auto answers = agent_api::ask_each<std::string>(
            agents, identities, [&](agent_api::Agent& agent, std::size_t i) {
                return agent.ask(request_of(order, asked[i]->next), kJmxLimit);
            });
        for (std::size_t i = 0; i < asked.size(); ++i) {
            if (const auto taken = take_page(answers[i], *asked[i], beans); !taken) {
                asked[i]->error = taken.error();
                asked[i]->done = true;
            }
        }
    }
    return beans;
}

Error nothing_found(const BeanOrder& order, const std::vector<NodeBeans>& nodes) {
    const bool some_match =
        std::ranges::any_of(nodes, [](const NodeBeans& node) { return node.matching > 0; });
    const auto where = nodes.size() == 1 ? "on " + nodes.front().node.name : "on any node";
    return {ErrorKind::not_found,
            some_match
                ? fmt::format("no MBean {} that matches '{}' has that attribute; omit ATTR to list "
                              "the matching MBeans, or name one MBean to see all its attributes",
                              where, order.pattern)
                : fmt::format("no MBean {} matches '{}'", where, order.pattern),
            {}};
}

Result<int> run_jmx(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto order = read_bean_words(read.all_arguments());
    TRY(const auto chosen, find_nodes(choice, order.node.empty() ? std::vector<std::string>()
                                                                 : std::vector{order.node}));
    TRY(const auto agents, agents_of(chosen.folder));
    std::vector<NodeBeans> nodes;
    for (const auto& node : chosen.nodes) {
        nodes.push_back({.node = node, .next = {}, .error = {}});
    }
    Json::Value answer;
    answer["beans"] = ask_all(agents, order, nodes);
    if (read.output() != OutputFormat::table) {
        terminal.write(structured_text(answer, read.output()));
    } else if (!answer["beans"].empty()) {
        terminal.write(order.attributes.empty() ? bean_page(answer["beans"], terminal)
                                                : value_page(answer["beans"], terminal));
    }
    int code = kExitDone;
    for (const auto& node : nodes) {
        if (!node.error) {
            continue;
        }
        // What was typed is wrong for all of them.
        const bool is_typed = node.error->kind == ErrorKind::invalid;
        code = report_error(terminal,
                            is_typed ? *node.error : in_context(*node.error, node.node.name));
        if (is_typed) {
            break;
        }
    }
    if (code == kExitDone && answer["beans"].empty()) {
        return report_error(terminal, nothing_found(order, nodes));
    }
    return code;
}

CommandSpec jmx_spec() {
    return {.path = "jmx",
            .run = run_jmx,
            .summary = "Read JMX MBeans from the nodes' JVMs",
            .text =
                "The command lists the MBeans that match PATTERN. If only one MBean on a node "
                "matches, it shows that MBean's attributes with their types and values. With ATTR, "
                "it shows those attributes for every matching MBean. Nothing is loaded into the "
                "JVM, and no JMX port is opened.",
            .arguments = {maybe_node("Node, such as kafka-0 or zookeeper-1 (default: all nodes)"),
                          optional_text("PATTERN",
                                        "Object name like domain:key=value, with * and ? as "
                                        "wildcards (default: all MBeans)"),
                          {.value = value(ValueKind::text, "ATTR"),
                           .help = "Attributes to read",
                           .required = false,
                           .many = true}},
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast jmx kafka-0 'kafka.server:*'", "List the MBeans of a domain"},
                         {"ballast jmx kafka-0 java.lang:type=Memory",
                          "Show all attributes of one MBean"},
                         {"ballast jmx 'kafka.server:type=ReplicaManager,name=*' Value",
                          "Read an attribute on all brokers"}},
            .exit_codes = {{0, "the result was printed"},
                           {1, "the node, MBean or attribute does not exist"},
                           {3, "an agent did not respond, or a JVM is not running"},
                           {4, "an agent has too many concurrent JMX requests"},
                           {5, "a JVM did not respond in time"}}};
}

}  // namespace

std::vector<CommandSpec> jmx_rows() {
    return {jmx_spec()};
}

}  // namespace ballast::cli
