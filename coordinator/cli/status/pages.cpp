#include "coordinator/cli/status/pages.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <vector>

#include "common/base/display_width.hpp"
#include "common/base/units.hpp"
#include "common/cluster/node_state.hpp"
#include "common/kafka/features.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast::cli {
namespace {

std::string tenths(const Json::Value& value, const char* name) {
    return value[name].isNumeric() ? fmt::format("{:.1f}", value[name].asDouble()) : "-";
}

std::string names(const Json::Value& list) {
    std::vector<std::string> found;
    for (const auto& name : list) {
        found.push_back(printable(name.asString()));
    }
    return fmt::format("{}", fmt::join(found, ", "));
}

std::string facts_age(const Json::Value& answer) {
    return answer["age_seconds"].isNumeric() ? fmt::format("cluster state is at most {:.1f} s old",
                                                           answer["age_seconds"].asDouble())
                                             : std::string("cluster state is not known yet");
}

Colour verdict_colour(const std::string& verdict) {
    return verdict == "OK" ? Colour::green : verdict == "UNSAFE" ? Colour::red : Colour::yellow;
}

// "  CODE  message", one for each.
std::string blocker_lines(const Json::Value& blockers, const Terminal& terminal, Colour colour) {
    std::string out;
    for (const auto& blocker : blockers) {
        out += fmt::format("  {}  {}\n", terminal.paint(colour, text_member(blocker, "code")),
                           text_member(blocker, "message"));
    }
    return out;
}

std::string disk(const Json::Value& node) {
    const auto total = node["disk"]["total_bytes"].asDouble();
    return total <= 0
               ? "-"
               : fmt::format("{:.0f}%", 100 - 100 * node["disk"]["free_bytes"].asDouble() / total);
}

std::vector<Cell> common_cells(const Json::Value& node) {
    constexpr double kFreshSeconds = 5;  // as for the finding NODE_SILENT
    const bool is_silent = node["heard_seconds_ago"].asDouble() > kFreshSeconds;
    const auto state = is_silent ? "" : text_member(node, "state");
    const auto code = is_silent ? "NODE_SILENT" : text_member(node, "code");
    const bool ready = !is_silent && node["ready"].asBool();
    return {{text_member(node, "name")},
            {(state.empty() ? node_state::kUnknown : state) +
                 (node["drained"].asBool() ? ",DRAINED" : ""),
             ready ? Colour::green : Colour::yellow},
            {code.empty() ? "-" : code, ready ? Colour::plain : Colour::yellow}};
}

Cell version_cell(const Json::Value& node) {
    const auto version = text_member(node, "version");
    return {version.empty() ? "-" : version};
}
void add_broker(Table& table, const Json::Value& node) {
    const auto& kafka = node["kafka"];
    auto cells = common_cells(node);
    cells.insert(cells.end(), {{kafka["controller"].asBool() ? "controller" : ""},
                               {number_cell(kafka["leaders"])},
                               {number_cell(kafka["partitions"])},
                               {number_cell(kafka["under_replicated"])},
                               {number_cell(kafka["at_min_isr"])},
                               {number_cell(kafka["under_min_isr"])},
                               {disk(node)},
                               {text_member(node, "rack")},
                               {tenths(node, "heard_seconds_ago")},
                               version_cell(node)});
    table.add(std::move(cells));
}

void add_server(Table& table, const Json::Value& node) {
    const auto& server = node["zookeeper"];
    auto cells = common_cells(node);
    cells.insert(cells.end(), {{text_member(server, "mode")},
                               {number_cell(server["synced_followers"])},
                               {tenths(server, "latency_avg_ms")},
                               {tenths(server, "latency_max_ms")},
                               {number_cell(server["connections"])},
                               {number_cell(server["outstanding"])},
                               {disk(node)},
                               {tenths(node, "heard_seconds_ago")}});
    table.add(std::move(cells));
}

void add_controller(Table& table, const Json::Value& node, const Json::Value& quorum) {
    auto cells = common_cells(node);
    cells.insert(cells.end(), {{quorum["leader"] == node["name"] ? "leader" : ""},
                               {disk(node)},
                               {tenths(node, "heard_seconds_ago")},
                               version_cell(node)});
    table.add(std::move(cells));
}

// Empty for a cluster without KRaft controllers.
std::string quorum_line(const Json::Value& quorum) {
    if (quorum["wanted"].asInt() == 0) {
        return {};
    }
    const bool has_unknown = quorum["unknown"].asInt() > 0;
    if (has_unknown && quorum["serving"].asInt() == 0) {
        return "controller quorum: unknown (`ballast health` shows why)\n";
    }
    const auto leader = text_member(quorum, "leader");
    return fmt::format("controller quorum: {} of {} controllers serving, {}{}{}\n",
                       number_cell(quorum["serving"]), number_cell(quorum["wanted"]),
                       has_unknown ? number_cell(quorum["unknown"]) + " unknown, " : "",
                       leader.empty() ? "no known leader" : "leader " + leader,
                       quorum["synced_followers"].isIntegral()
                           ? ", followers in sync: " + number_cell(quorum["synced_followers"])
                           : "");
}

// What `plan roll` would say, in a line.
std::string restart_line(const Json::Value& health) {
    constexpr std::size_t kShown = 6;
    std::vector<std::string> nodes;
    for (const auto& blocker : health["restart_blockers"]) {
        if (auto node = text_member(blocker, "node");
            std::ranges::find(nodes, node) == nodes.end()) {
            nodes.push_back(std::move(node));
        }
    }
    if (!health["restart_blocked"].asBool()) {
        return "a rolling restart is safe now (`ballast plan roll` shows the order)\n";
    }
    std::erase(nodes, "");
    if (nodes.empty()) {
        return "a rolling restart is not possible now\n";
    }
    const auto all = nodes.size();
    nodes.resize(std::min(all, kShown));
    return fmt::format("not safe to restart now: {}{} (`ballast plan roll` shows why)\n",
                       fmt::join(nodes, ", "),
                       all > kShown ? fmt::format(" and {} more", all - kShown) : "");
}

std::string health_finding_lines(const Json::Value& finding, std::string_view indent,
                                 const Terminal& terminal) {
    const auto severity = text_member(finding, "severity");
    const auto next = text_member(finding, "next_step");
    return fmt::format("{}{}  {}  {}\n", indent,
                       terminal.paint(severity_colour(severity), severity),
                       text_member(finding, "code"), text_member(finding, "message")) +
           (next.empty() ? "" : fmt::format("{}    next: {}\n", indent, next));
}

// A cause and its consequences take the position of the most severe of them.
std::string findings_by_cause(const Json::Value& findings, const Terminal& terminal) {
    std::vector<Json::ArrayIndex> causes;
    std::map<Json::ArrayIndex, std::string> consequences;
    for (Json::ArrayIndex i = 0; i < findings.size(); ++i) {
        if (findings[i]["about_application"].asBool()) {
            continue;
        }
        const auto& link = findings[i]["caused_by"];
        const auto cause = link.isUInt() && link.asUInt() < findings.size() ? link.asUInt() : i;
        if (consequences.try_emplace(cause).second) {
            causes.push_back(cause);
        }
        if (cause != i) {
            consequences[cause] += health_finding_lines(findings[i], "      ", terminal);
        }
    }
    std::string out;
    for (const auto cause : causes) {
        out += "\n" + health_finding_lines(findings[cause], "", terminal);
        if (!consequences[cause].empty()) {
            out += "    consequences:\n" + consequences[cause];
        }
    }
    return out;
}

std::string application_findings(const Json::Value& findings, const Terminal& terminal) {
    std::string out;
    for (const auto& finding : findings) {
        if (finding["about_application"].asBool()) {
            out += "\n" + health_finding_lines(finding, "  ", terminal);
        }
    }
    return out.empty() ? out : "\napplications (these do not change the verdict):\n" + out;
}

}  // namespace

Colour severity_colour(const std::string& severity) {
    return severity == "critical" ? Colour::red : severity == "info" ? Colour::dim : Colour::yellow;
}

std::string text_member(const Json::Value& value, const char* name) {
    return value[name].isString() ? printable(value[name].asString()) : std::string();
}

std::string not_checked_lines(const Json::Value& answer) {
    return answer["not_checked"].isString()
               ? "\nnot checked: " + answer["not_checked"].asString() + "\n"
               : "";
}

std::string features_line(const Json::Value& answer) {
    std::vector<std::string> levels;
    for (const auto& name : answer["features"].getMemberNames()) {
        const kafka::FeatureLevel feature{
            name, static_cast<std::int16_t>(answer["features"][name].asInt())};
        const auto release = kafka::release_of({&feature, 1});
        levels.push_back(fmt::format("{} {}{}", printable(name), feature.level,
                                     release.empty() ? "" : " (Kafka " + release + ")"));
    }
    return levels.empty() ? "" : fmt::format("feature levels: {}\n", fmt::join(levels, ", "));
}
std::string health_page(const Json::Value& health, const Terminal& terminal) {
    const auto verdict = text_member(health, "verdict");
    return fmt::format("{}: {} ({})\n{}{}\n{}", text_member(health, "cluster"),
                       terminal.paint(verdict_colour(verdict), verdict), facts_age(health),
                       findings_by_cause(health["findings"], terminal),
                       application_findings(health["findings"], terminal), restart_line(health));
}

std::string top_page(const Json::Value& nodes, const Terminal& terminal) {
    Table brokers({{.title = "BROKER"},
                   {.title = "STATE"},
                   {.title = "CODE"},
                   {.title = ""},
                   {.title = "LEADERS", .right = true},
                   {.title = "PARTITIONS", .right = true},
                   {.title = "UNDER-REPLICATED", .right = true},
                   {.title = "AT-MIN-ISR", .right = true},
                   {.title = "UNDER-MIN-ISR", .right = true},
                   {.title = "DISK", .right = true},
                   {.title = "RACK"},
                   {.title = "LAST-SEEN", .right = true},
                   {.title = "VERSION"}});
    Table servers({{.title = "SERVER"},
                   {.title = "STATE"},
                   {.title = "CODE"},
                   {.title = "MODE"},
                   {.title = "SYNCED", .right = true},
                   {.title = "AVG-MS", .right = true},
                   {.title = "MAX-MS", .right = true},
                   {.title = "CONNECTIONS", .right = true},
                   {.title = "OUTSTANDING", .right = true},
                   {.title = "DISK", .right = true},
                   {.title = "LAST-SEEN", .right = true}});
    Table controllers({{.title = "CONTROLLER"},
                       {.title = "STATE"},
                       {.title = "CODE"},
                       {.title = "ROLE"},
                       {.title = "DISK", .right = true},
                       {.title = "LAST-SEEN", .right = true},
                       {.title = "VERSION"}});
    bool has_controllers = false;
    bool has_servers = false;
    for (const auto& node : nodes["nodes"]) {
        if (node["role"] == "kafka") {
            add_broker(brokers, node);
        } else if (node["role"] == "controller") {
            add_controller(controllers, node, nodes["controllers"]);
            has_controllers = true;
        } else {
            add_server(servers, node);
            has_servers = true;
        }
    }
    return fmt::format("{}\n{}{}{}{}\n", brokers.render(terminal),
                       has_controllers ? controllers.render(terminal) + "\n" : "",
                       has_servers ? servers.render(terminal) + "\n" : "",
                       quorum_line(nodes["controllers"]) + features_line(nodes), facts_age(nodes));
}

std::string may_stop_page(const Json::Value& answer, const Terminal& terminal) {
    const auto said = text_member(answer, "answer");
    const bool one = answer["nodes"].size() == 1;
    if (answer.isMember("rack")) {
        const auto colour = said == "yes"  ? Colour::green
                            : said == "no" ? Colour::red
                                           : Colour::yellow;
        return fmt::format("{}: the cluster {} the failure of the rack {}{} ({})\n{}",
                           terminal.paint(colour, said),
                           said == "yes"  ? "tolerates"
                           : said == "no" ? "does not tolerate"
                                          : "may or may not tolerate",
                           printable(text_member(answer, "rack")),
                           answer["nodes"].empty() ? "" : ", which has " + names(answer["nodes"]),
                           facts_age(answer), blocker_lines(answer["blockers"], terminal, colour));
    }
    if (said == "yes") {
        return fmt::format(
            "{}: {} may be stopped now ({})\n{}", terminal.paint(Colour::green, "yes"),
            names(answer["nodes"]), facts_age(answer),
            blocker_lines(answer["costs"], terminal, Colour::yellow) + not_checked_lines(answer));
    }
    return fmt::format(
        "{}: {} {} ({})\n{}", terminal.paint(said == "no" ? Colour::red : Colour::yellow, said),
        names(answer["nodes"]),
        said == "no" ? (one ? "must not be stopped now" : "must not be stopped together now")
                     : "may or may not be safe to stop",
        facts_age(answer),
        blocker_lines(answer["blockers"], terminal, said == "no" ? Colour::red : Colour::yellow));
}

std::string plan_page(const api::Plan& plan, const Terminal& terminal) {
    return preview_page(roll_preview(plan), terminal);
}

}  // namespace ballast::cli
