#include "agent/api/rule_check_json.hpp"

#include <json/json.h>

#include <algorithm>
#include <chrono>

#include "agent/metrics/exposition/text_writer.hpp"
#include "common/base/json_array.hpp"
#include "common/base/text.hpp"

namespace ballast::agent {
namespace {

constexpr std::size_t kMostMetrics = 5000;

double seconds(std::chrono::nanoseconds time) {
    return std::chrono::duration<double>(time).count();
}

// With its first sample as /metrics writes it.
Json::Value to_value(const metrics::Family& family) {
    auto first = family;
    first.samples.resize(std::min<std::size_t>(1, first.samples.size()));
    const auto text = metrics::to_text({std::move(first)}, metrics::TextFormat::prometheus);
    const auto lines = split(trim(text), '\n');
    const auto type = std::ranges::find_if(
        lines, [](std::string_view line) { return line.starts_with("# TYPE "); });
    Json::Value out;
    out["name"] = family.name;
    out["type"] = type == lines.end() ? "" : std::string(type->substr(type->rfind(' ') + 1));
    out["help"] = family.help;
    out["samples"] = Json::UInt64{family.samples.size()};
    out["example"] = std::string(lines.back());
    return out;
}

Json::Value to_value(const metrics::RuleCheck::OfRule& rule) {
    Json::Value out;
    out["line"] = rule.line;
    out["pattern"] = rule.pattern;
    out["tried"] = Json::UInt64{rule.use.tried};
    out["matched"] = Json::UInt64{rule.use.matched};
    out["samples"] = Json::UInt64{rule.use.samples};
    out["seconds"] = seconds(rule.use.elapsed);
    out["failure"] = rule.use.failures > 0 ? rule.use.failure : "";
    return out;
}

}  // namespace

Json::Value problem_json(const document::Problem& problem) {
    Json::Value out;
    out["line"] = problem.line;
    out["column"] = problem.column;
    out["key"] = problem.key;
    out["message"] = problem.message;
    out["hint"] = problem.hint;
    return out;
}

Json::Value wrong_rules(std::span<const document::Problem> problems) {
    Json::Value out;
    out["valid"] = false;
    out["problems"] = json_array(problems, problem_json);
    return out;
}

Json::Value checked_rules(std::span<const document::Problem> warnings,
                          const metrics::RuleTrial& trial) {
    const auto& collected = trial.check.collected;
    Json::Value out;
    out["valid"] = true;
    out["problems"] = Json::arrayValue;
    out["warnings"] = json_array(warnings, problem_json);
    out["beans"] = Json::UInt64{trial.beans};
    out["checked"] = Json::UInt64{trial.checked};
    out["values"] = Json::UInt64{collected.attributes};
    out["unmatched"] = Json::UInt64{collected.unmatched};
    out["samples"] = Json::UInt64{collected.samples};
    out["read_seconds"] = seconds(trial.read);
    out["metrics"] = Json::arrayValue;
    for (const auto& family : collected.families) {
        if (out["metrics"].size() < kMostMetrics) {
            out["metrics"].append(to_value(family));
        }
    }
    out["metrics_in_all"] = Json::UInt64{collected.families.size()};
    out["rules"] = json_array(trial.check.rules, [](const auto& rule) { return to_value(rule); });
    out["findings"] = Json::arrayValue;
    for (const auto* const list : {&collected.problems, &trial.problems}) {
        for (const auto& finding : *list) {
            out["findings"].append(finding);
        }
    }
    return out;
}

}  // namespace ballast::agent
