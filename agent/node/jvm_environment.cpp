#include "agent/node/jvm_environment.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/alphanumeric.hpp"
#include "common/base/collect.hpp"
#include "common/base/files.hpp"
#include "common/base/marked_text.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::agent {
namespace {

// The first of these that is set and not empty counts (setlocale(3)).
bool knows_utf8(const Variables& own) {
    for (const auto* name : {"LC_ALL", "LC_CTYPE", "LANG"}) {
        if (const auto at = own.find(name); at != own.end() && !at->second.empty()) {
            const auto locale = to_lower(at->second);
            return locale.contains("utf-8") || locale.contains("utf8");
        }
    }
    return false;
}

bool has_more_than_ascii(const std::filesystem::path& path) {
    return std::ranges::any_of(path.string(), [](char byte) { return (byte & 0x80) != 0; });
}

constexpr std::array<std::string_view, 10> kOfEveryJvm{"PATH",
                                                       "HOME",
                                                       "USER",
                                                       "LANG",
                                                       "LC_ALL",
                                                       "LC_CTYPE",
                                                       "TZ",
                                                       "TMPDIR",
                                                       "LD_LIBRARY_PATH",
                                                       "JAVA_TOOL_OPTIONS"};

// Java would apply their options past Ballast's checks, and print them to the log.
bool has_unchecked_options(const std::string& name) {
    return name == "_JAVA_OPTIONS" || name == "JDK_JAVA_OPTIONS";
}

bool is_passed_on(const std::string& name, const NodeIdentity& identity) {
    if (identity.deployment == Deployment::kubernetes) {
        return !name.starts_with("BALLAST_") && !has_unchecked_options(name);
    }
    return std::ranges::count(kOfEveryJvm, name) > 0 ||
           (runs_kafka(identity.role) && std::ranges::count(workload_variables(), name) > 0);
}

bool is_variable_name(const std::string& name) {
    return !name.empty() && name != "export" && is_alphanumeric_or(name, "_");
}

// No message quotes the file, because a wrong line can be a part of a secret.
Result<Variables> read_environment_file(const std::filesystem::path& file) {
    constexpr std::size_t kLargestFile = 64U << 10U;
    if (!file.is_absolute()) {
        return fail(ErrorKind::invalid, "the path must be absolute");
    }
    TRY(const auto text, read_file(file, kLargestFile));
    auto variables = parse_properties(without_mark(text));
    for (const auto& [name, value] : variables) {
        if (!is_variable_name(name) || value.contains('\0') || value.starts_with('"') ||
            value.starts_with('\'')) {
            return fail(
                ErrorKind::invalid,
                file.string() + " must have lines like NAME=value, without quotes or `export`");
        }
        if (std::ranges::count(jvm_variables(Role::kafka), name) > 0 ||
            has_unchecked_options(name)) {
            return fail(ErrorKind::invalid, fmt::format("{} must not set {}; use kafka.jvm.options",
                                                        file.string(), name));
        }
    }
    return variables;
}

}  // namespace

Result<Variables> variables_for_jvm(const Variables& own, const NodeIdentity& identity,
                                    const document::Document& document) {
    Variables variables;
    if (const auto file = document.kafka.config.find(kEnvironmentFileKey);
        runs_kafka(identity.role) && file != document.kafka.config.end()) {
        auto from_file = read_environment_file(trim(file->second));
        if (!from_file) {
            return fail(
                ErrorKind::refused,
                fmt::format("kafka.config.{}: {}", kEnvironmentFileKey, from_file.error().message),
                "BAD_ENVIRONMENT_FILE");
        }
        variables = *std::move(from_file);
    }
    for (const auto& variable : own) {
        if (is_passed_on(variable.first, identity)) {
            variables.insert(variable);
        }
    }
    return variables;
}

std::vector<std::string> jvm_environment(Variables variables,
                                         const std::vector<std::filesystem::path>& data) {
    if (std::ranges::any_of(data, has_more_than_ascii) && !knows_utf8(variables)) {
        variables["LC_ALL"] = "C.UTF-8";
    }
    return to_vector(variables, [](const auto& one) { return one.first + "=" + one.second; });
}

}  // namespace ballast::agent
