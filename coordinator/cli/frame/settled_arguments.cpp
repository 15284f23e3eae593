#include "coordinator/cli/frame/settled_arguments.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <span>

#include "common/base/text.hpp"
#include "coordinator/cli/frame/values.hpp"

namespace ballast::cli {
namespace {

std::optional<UsageError> settle_option(const OptionSpec& option, Arguments& arguments) {
    const std::string name(option.name);
    const auto given = arguments.options.find(name);
    if (given == arguments.options.end()) {
        if (option.required) {
            return UsageError{std::string(arguments.command->path),
                              fmt::format("--{} is missing", name), describe_missing(option.help)};
        }
        if (!option.fallback.empty()) {
            arguments.options[name] = {std::string(option.fallback)};
        }
        return std::nullopt;
    }
    for (std::string& value : given->second) {
        value = canonical_value(option.value, value);
        if (const auto problem = value_problem(option.value, value)) {
            return UsageError{std::string(arguments.command->path),
                              fmt::format("--{} {}: {}", name, value, *problem),
                              {}};
        }
    }
    return std::nullopt;
}

// Where exactly one of several options is needed.
std::optional<UsageError> check_alternatives(const Arguments& arguments) {
    std::map<std::string_view, std::vector<std::string>> all;
    std::map<std::string_view, int> given;
    for (const OptionSpec& option : arguments.command->options) {
        if (!option.one_of.empty()) {
            all[option.one_of].push_back("--" + std::string(option.name));
            given[option.one_of] += arguments.options.contains(std::string(option.name)) ? 1 : 0;
        }
    }
    for (const auto& [what, names] : all) {
        if (given[what] != 1) {
            return UsageError{std::string(arguments.command->path),
                              fmt::format("{} is {}", what,
                                          given[what] == 0 ? "missing" : "given more than once"),
                              "give one of " + join(names, ", ")};
        }
    }
    return std::nullopt;
}

std::optional<UsageError> settle_positionals(Arguments& arguments) {
    const auto& specs = arguments.command->arguments;
    for (std::size_t i = 0; i < arguments.positionals.size(); ++i) {
        const ValueSpec& spec = specs[std::min(i, specs.size() - 1)].value;
        std::string& value = arguments.positionals[i];
        value = canonical_value(spec, value);
        if (const auto problem = value_problem(spec, value)) {
            return UsageError{std::string(arguments.command->path),
                              fmt::format("{} '{}': {}", spec.placeholder, value, *problem),
                              {}};
        }
    }
    return std::nullopt;
}

// It must run before the defaults are filled in.
std::optional<UsageError> check_no_wait(const Arguments& arguments) {
    const auto& operation = arguments.command->operation;
    const auto& options = arguments.options;
    if (!operation || !options.contains("no-wait")) {
        return std::nullopt;
    }
    const std::string path(arguments.command->path);
    if (operation->waits == Waits::always) {
        return UsageError{
            path, "this command must wait, because only its end tells that it is safe to continue",
            "omit --no-wait, and limit the wait with --timeout"};
    }
    if (options.contains("wait") ||
        (operation->waits == Waits::on_request && options.contains("timeout"))) {
        return UsageError{path,
                          fmt::format("--{} and --no-wait contradict each other",
                                      options.contains("wait") ? "wait" : "timeout"),
                          "give only one of them"};
    }
    return std::nullopt;
}

}  // namespace

std::optional<UsageError> settle(Arguments& arguments) {
    if (auto error = check_no_wait(arguments)) {
        return error;
    }
    for (const auto options : {global_options(), std::span(arguments.command->options)}) {
        for (const OptionSpec& option : options) {
            if (auto error = settle_option(option, arguments)) {
                return error;
            }
        }
    }
    if (auto error = settle_positionals(arguments)) {
        return error;
    }
    return check_alternatives(arguments);
}

std::string describe_missing(std::string_view help) {
    const auto first_word = help.substr(0, help.find(' '));
    const bool is_capitalized = to_lower(first_word) != first_word;
    const bool has_article = first_word == "The" || first_word == "A" || first_word == "An";
    return fmt::format("give {}{}{}", is_capitalized && !has_article ? "the " : "",
                       to_lower(first_word), help.substr(first_word.size()));
}

}  // namespace ballast::cli
