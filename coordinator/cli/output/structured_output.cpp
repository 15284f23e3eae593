#include "coordinator/cli/output/structured_output.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "common/base/text.hpp"
#include "coordinator/cli/output/answer.hpp"

namespace ballast::cli {
namespace {

// The code of an error that has none of its own.
std::string_view code_of_exit(int exit_code) {
    constexpr std::array<std::string_view, 6> kCodes{"FAILED",      "FAILED",  "USAGE",
                                                     "UNREACHABLE", "REFUSED", "TIMED_OUT"};
    const auto index = static_cast<std::size_t>(exit_code);
    return kCodes.at(index < kCodes.size() ? index : 0);
}

Json::Value error_object(const Terminal& terminal, int exit_code) {
    const auto& failure = terminal.failure();
    Json::Value error(Json::objectValue);
    error["code"] = failure.code.empty() ? std::string(code_of_exit(exit_code)) : failure.code;
    error["message"] = failure.message.empty() ? "the command failed; standard error says why"
                                               : terminal.suggested(failure.message);
    error["next"] = failure.next.empty() ? Json::Value() : terminal.suggested(failure.next);
    error["exit_code"] = exit_code;
    return error;
}

}  // namespace

OutputFormat requested_format(std::span<const std::string> words) {
    std::string previous;
    for (const auto& word : words) {
        const auto lower = to_lower(word);
        const auto asks_for = [&](std::string_view format) {
            return std::ranges::any_of(std::array{"-o", "--output", "--output-format"},
                                       [&](const std::string& option) {
                                           return (previous == option && lower == format) ||
                                                  lower == option + "=" + std::string(format) ||
                                                  lower == option + std::string(format);
                                       });
        };
        if (asks_for("json")) {
            return OutputFormat::json;
        }
        if (asks_for("yaml")) {
            return OutputFormat::yaml;
        }
        previous = word;
    }
    return OutputFormat::text;
}

void print_structured_result(Terminal& terminal, int exit_code) {
    const bool collected = terminal.collects_result();
    if (!is_structured(terminal.format()) || terminal.has_written() ||
        (!collected && exit_code == 0)) {
        return;
    }
    Json::Value root(Json::objectValue);
    if (collected) {
        root = terminal.result();
        root["ok"] = exit_code == 0;
    }
    if (exit_code != 0) {
        root["error"] = error_object(terminal, exit_code);
    }
    // A bare error takes one line, because `logs` and `events` are read line by line.
    terminal.write_result(collected || terminal.format() == OutputFormat::yaml
                              ? structured_text(root, terminal.format())
                              : json_line(root));
}

}  // namespace ballast::cli
