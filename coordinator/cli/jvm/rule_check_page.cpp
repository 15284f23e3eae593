#include "coordinator/cli/jvm/rule_check_page.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include "common/base/display_width.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

std::string count(const Json::Value& value, const char* name) {
    return fmt::format("{}", value[name].asUInt64());
}

std::string milliseconds(const Json::Value& seconds) {
    return fmt::format("{:.1f} ms", seconds.asDouble() * 1000);
}

std::string metrics_table(const Json::Value& answer, const Terminal& terminal) {
    Table table(
        {{.title = "SAMPLES", .right = true}, {.title = "TYPE"}, {.title = "FIRST SAMPLE"}});
    for (const auto& metric : answer["metrics"]) {
        table.add({{count(metric, "samples")},
                   {metric["type"].asString()},
                   {metric["example"].asString()}});
    }
    auto out = table.render(terminal);
    const auto in_all = answer["metrics_in_all"].asUInt64();
    if (in_all > answer["metrics"].size()) {
        out += fmt::format("and {} more metrics\n", in_all - answer["metrics"].size());
    }
    return out;
}

std::string rules_table(const Json::Value& answer, const Terminal& terminal) {
    Table table({{.title = "LINE", .right = true},
                 {.title = "MATCHED", .right = true},
                 {.title = "SAMPLES", .right = true},
                 {.title = "TIME", .right = true},
                 {.title = "PATTERN"}});
    for (const auto& rule : answer["rules"]) {
        const bool never = rule["matched"].asUInt64() == 0;
        const auto pattern = rule["pattern"].asString();
        table.add(
            {{count(rule, "line")},
             {never ? "never" : count(rule, "matched"), never ? Colour::yellow : Colour::plain},
             {count(rule, "samples")},
             {milliseconds(rule["seconds"])},
             {pattern.empty() ? "(everything)" : pattern}});
    }
    return table.render(terminal);
}

}  // namespace

std::vector<document::Problem> file_problems(const Json::Value& list, const std::string& file) {
    std::vector<document::Problem> out;
    for (const auto& problem : list) {
        out.push_back({.file = file,
                       .line = problem["line"].asInt(),
                       .column = problem["column"].asInt(),
                       .key = problem["key"].asString(),
                       .message = problem["message"].asString(),
                       .hint = problem["hint"].asString()});
    }
    return out;
}

std::string rule_check_page(const Json::Value& answer, const std::string& file,
                            const std::string& node, const Terminal& terminal) {
    std::string out = metrics_table(answer, terminal) + '\n' + rules_table(answer, terminal) + '\n';
    std::size_t never = 0;
    double matching = 0;
    for (const auto& rule : answer["rules"]) {
        never += rule["matched"].asUInt64() == 0 ? 1 : 0;
        matching += rule["seconds"].asDouble();
    }
    out +=
        printable(fmt::format("{} on {}: {} samples of {} metrics, from {} values of {} MBeans",
                              file, node, count(answer, "samples"), count(answer, "metrics_in_all"),
                              count(answer, "values"), count(answer, "checked")));
    out += fmt::format("\n{} values match no rule; {} of {} rules never match\n",
                       count(answer, "unmatched"), never, answer["rules"].size());
    out += fmt::format(
        "reading the MBeans took {} and matching the patterns took {} (later scrapes are faster)\n",
        milliseconds(answer["read_seconds"]), fmt::format("{:.1f} ms", matching * 1000));
    if (answer["checked"] != answer["beans"]) {
        out += terminal.paint(
                   Colour::yellow,
                   fmt::format("the check reached its time limit, so {} MBeans were not checked",
                               answer["beans"].asUInt64() - answer["checked"].asUInt64())) +
               '\n';
    }
    for (const auto& finding : answer["findings"]) {
        out += terminal.paint(Colour::yellow, printable(finding.asString())) + '\n';
    }
    return out;
}

}  // namespace ballast::cli
