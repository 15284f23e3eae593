#include "coordinator/cli/frame/values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/kafka_names.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/base/utf8.hpp"

namespace ballast::cli {
namespace {

// "kafka-0", "zookeeper-3": a role's name, a dash and a number.
bool is_node_name(std::string_view text) {
    const std::size_t dash = text.rfind('-');
    return dash != std::string_view::npos && dash > 0 && dash + 1 < text.size() &&
           text.size() - dash <= 6 && std::ranges::all_of(text.substr(dash + 1), is_digit) &&
           std::ranges::all_of(text.substr(0, dash), [](char c) { return c >= 'a' && c <= 'z'; });
}

bool is_positive_duration(std::string_view text) {
    const auto duration = parse_duration(text);
    return duration && duration->count() > 0;
}

std::optional<std::string> unless(bool valid, std::string problem) {
    return valid ? std::nullopt : std::optional(std::move(problem));
}

std::optional<std::string> integer_problem(const ValueSpec& spec, std::string_view value) {
    if (!spec.word.empty() && value == spec.word) {
        return std::nullopt;
    }
    const auto number = parse_integer(value);
    return unless(
        number && *number >= spec.smallest && *number <= spec.largest &&
            (!spec.odd || *number % 2 == 1),
        fmt::format("must be {} number from {} to {}{}{}", spec.odd ? "an odd" : "a", spec.smallest,
                    spec.largest, spec.word.empty() ? "" : ", or ", spec.word));
}

std::optional<std::string> choice_problem(const ValueSpec& spec, std::string_view value) {
    const std::string known = canonical_value(spec, value);
    if (std::ranges::find(spec.choices, known) != spec.choices.end()) {
        return std::nullopt;
    }
    const std::vector<std::string> choices(spec.choices.begin(), spec.choices.end());
    const auto near = nearest(value, choices);
    return near ? fmt::format("must be one of {}; did you mean {}?", join(choices, ", "), *near)
                : fmt::format("must be one of {}", join(choices, ", "));
}

std::optional<std::string> duration_problem(const ValueSpec& spec, std::string_view value) {
    if (!is_positive_duration(value)) {
        return "must be a duration like 30s, 5m or 1h30m, above 0";
    }
    const std::chrono::seconds smallest{spec.smallest};
    const std::chrono::seconds largest{spec.largest};
    const auto given = *parse_duration(value);
    if (spec.largest == 0 || (given >= smallest && given <= largest)) {
        return std::nullopt;
    }
    return fmt::format("must be from {} to {}", format_duration(smallest),
                       format_duration(largest));
}

}  // namespace

bool is_node_word(std::string_view word) {
    for (const std::string_view role : {"kafka-", "controller-", "zookeeper-"}) {
        if (word.starts_with(role) && word.size() > role.size()) {
            return std::ranges::all_of(word.substr(role.size()), is_digit);
        }
    }
    return false;
}

std::string canonical_value(const ValueSpec& spec, std::string_view value) {
    if (spec.kind == ValueKind::moment) {
        // Kafka's tools take a time without a zone for UTC. Agents of earlier releases read only
        // UTC.
        for (const auto* const zone : {"", "Z"}) {
            if (const auto time = parse_rfc3339(std::string(value) + zone)) {
                return to_rfc3339(*time, std::chrono::floor<std::chrono::seconds>(*time) != *time);
            }
        }
    }
    // Each command has one of the two formats for people, and takes both names for it.
    const auto is_for_people = [](const std::string& name) {
        return name == "text" || name == "table";
    };
    const auto same = std::ranges::find_if(spec.choices, [&](std::string_view candidate) {
        return to_lower(candidate) == to_lower(value) ||
               (is_for_people(to_lower(candidate)) && is_for_people(to_lower(value)));
    });
    return std::string(same == spec.choices.end() ? value : *same);
}

std::optional<std::string> value_problem(const ValueSpec& spec, std::string_view value) {
    if (spec.kind != ValueKind::flag && spec.kind != ValueKind::anything && value.empty()) {
        return "must not be empty";
    }
    if (!is_valid_utf8(value)) {
        return "must be valid UTF-8";
    }
    switch (spec.kind) {
        case ValueKind::integer:
            return integer_problem(spec, value);
        case ValueKind::choice:
            return choice_problem(spec, value);
        case ValueKind::duration:
            return duration_problem(spec, value);
        case ValueKind::moment:
            return unless(is_positive_duration(value) || parse_rfc3339(value).has_value(),
                          "must be a duration like 5m or a time like 2026-01-31T09:00:00Z or "
                          "2026-01-31T10:00:00+01:00");
        case ValueKind::node:
            return unless(is_node_name(value),
                          "must be a node name such as kafka-0 or zookeeper-1");
        case ValueKind::topic:
            // An ACL may have the wildcard in its name; the command judges it.
            return unless(is_topic_name(value) || (!spec.word.empty() && value.contains(spec.word)),
                          "must be a topic name: 1 to 249 letters, digits, '.', '_' or '-'");
        case ValueKind::key_value:
            return unless(value.find('=') != std::string_view::npos && value.front() != '=',
                          "must be KEY=VALUE, like retention.ms=60000");
        case ValueKind::cluster:
            return unless(value.find('/') == std::string_view::npos && value.front() != '.',
                          "must be a cluster name, not a path; use --dir for a directory");
        case ValueKind::flag:
        case ValueKind::text:
        case ValueKind::maybe_node:
        case ValueKind::file:
        case ValueKind::folder:
        case ValueKind::group:  // Kafka takes any text
        case ValueKind::anything:
            return std::nullopt;
    }
    return std::nullopt;
}

}  // namespace ballast::cli
