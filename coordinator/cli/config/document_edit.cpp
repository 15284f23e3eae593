#include "coordinator/cli/config/document_edit.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <iomanip>
#include <sstream>

#include "common/base/text.hpp"
#include "common/document/schema.hpp"
#include "common/document/secrets.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast::cli {
namespace {

std::vector<std::string> steps_of(const std::string& key) {
    // The keys in a map have dots of their own.
    if (const auto* const row = document::row_of(key);
        row != nullptr && row->type == "map" && key.size() > row->path.size() + 1) {
        auto steps = split(row->path, '.');
        steps.push_back(std::string_view(key).substr(row->path.size() + 1));
        return {steps.begin(), steps.end()};
    }
    const auto steps = split(key, '.');
    return {steps.begin(), steps.end()};
}

std::string in_quotes(std::string_view text) {
    return (std::ostringstream() << std::quoted(text)).str();
}

// In flow style. Plain words stay plain, for a quoted 3 is no number.
std::string to_text(const yaml::Node& node) {
    std::vector<std::string> parts;
    switch (node.kind) {
        case yaml::Kind::null:
            return "null";
        case yaml::Kind::scalar:
            return node.quoted || node.text.find_first_of(",[]{}:#\"'") != std::string::npos
                       ? in_quotes(node.text)
                       : node.text;
        case yaml::Kind::sequence:
            for (const auto& item : node.items) {
                parts.push_back(to_text(item));
            }
            return "[" + join(parts, ", ") + "]";
        case yaml::Kind::map:
            for (const auto& entry : node.entries) {
                parts.push_back(in_quotes(entry.key) + ": " + to_text(entry.value));
            }
            return "{" + join(parts, ", ") + "}";
    }
    return {};
}

void put(yaml::Node& at, std::span<const std::string> steps, const yaml::Node& value) {
    at.kind = yaml::Kind::map;
    auto entry = std::ranges::find(at.entries, steps.front(), &yaml::Entry::key);
    if (steps.size() == 1 && value.kind == yaml::Kind::null) {
        if (entry != at.entries.end()) {
            at.entries.erase(entry);
        }
        return;
    }
    if (entry == at.entries.end()) {
        entry = at.entries.insert(entry, {.key = steps.front(), .position = {}, .value = {}});
    }
    if (steps.size() == 1) {
        entry->value = value;
    } else {
        put(entry->value, steps.subspan(1), value);
    }
}

}  // namespace

// All of them first: one may need another.
Result<document::Reading> with_values(const document::Document& document,
                                      std::span<const std::string> assignments) {
    auto root = yaml::parse(document::to_yaml(document) + document::to_yaml(document.declared));
    if (!root) {
        return fail(ErrorKind::internal, root.error().message);
    }
    std::vector<std::string> keys;
    std::vector<std::string> shown;  // in errors and warnings
    for (const auto& assignment : assignments) {
        shown.push_back(document::without_secret(assignment));
        const auto equals = assignment.find('=');
        if (equals == std::string::npos || equals == 0) {
            return fail(
                ErrorKind::invalid,
                fmt::format("--set {}: expected KEY=VALUE, such as kafka.config.num.io.threads=16",
                            assignment));
        }
        const auto value = yaml::parse(assignment.substr(equals + 1));
        if (!value) {
            return fail(ErrorKind::invalid,
                        fmt::format("--set {}: {}", shown.back(), value.error().message));
        }
        keys.push_back(assignment.substr(0, equals));
        put(*root, steps_of(keys.back()), *value);
    }
    auto reading = document::read(to_text(*root), "--set " + join(shown, " --set "), &document);
    if (reading) {
        const auto is_meant = [&](const document::Problem& warning) {
            return std::ranges::any_of(keys, [&](const std::string& key) {
                return warning.key.starts_with(key) || key == "kafka.version";
            });
        };
        std::erase_if(reading->warnings, std::not_fn(is_meant));
        for (auto& warning : reading->warnings) {
            warning.line = 0;
        }
        return *std::move(reading);
    }
    for (auto& problem : reading.error()) {
        problem.line = 0;  // of a text that nobody has written
        const auto dotted = std::ranges::find_if(
            keys, [&](const std::string& key) { return key.starts_with(problem.key + "."); });
        if (dotted != keys.end() && !problem.key.contains('.') &&
            problem.message == "unknown key") {
            problem.hint += fmt::format(" (for a broker setting, write kafka.config.{})", *dotted);
        }
    }
    return fail(ErrorKind::invalid, document::to_lines(reading.error()));
}

}  // namespace ballast::cli
