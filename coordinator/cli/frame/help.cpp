#include "coordinator/cli/frame/help.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <span>
#include <vector>

#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/frame/arguments.hpp"

namespace ballast::cli {
namespace {

constexpr std::size_t kWidth = 80;
constexpr std::size_t kHelpColumn = 28;
constexpr std::size_t kCodeColumn = 5;
constexpr std::size_t kMeaningColumn = 6;

// `text` broken at blanks; lines after the first start with `indent` blanks. `used` columns of the
// first line are taken.
std::string wrapped(std::string_view text, std::size_t indent, std::size_t used) {
    std::string out;
    for (const std::string_view word : split(text, ' ')) {
        const std::size_t width = display_width(word);
        if (used + 1 + width > kWidth && used > indent) {
            out += '\n' + std::string(indent, ' ');
            used = indent;
        } else if (!out.empty()) {
            out += ' ';
            ++used;
        }
        out += word;
        used += width;
    }
    return out;
}

std::string two_columns(std::string_view left, std::string_view right) {
    std::string line = "  " + std::string(left);
    if (right.empty()) {
        return line + '\n';
    }
    if (line.size() + 2 > kHelpColumn) {
        line += '\n' + std::string(kHelpColumn, ' ');
    } else {
        line.resize(kHelpColumn, ' ');
    }
    return line + wrapped(right, kHelpColumn, kHelpColumn) + '\n';
}

std::string shown_value(const ValueSpec& value) {
    return value.kind == ValueKind::flag ? "" : " " + std::string(value.placeholder);
}

std::string option_line(const OptionSpec& option) {
    const std::string letter = option.letter == 0 ? "    " : fmt::format("-{}, ", option.letter);
    std::string help(option.help);
    if (!option.value.choices.empty()) {
        help += fmt::format(": {}", fmt::join(option.value.choices, ", "));
    }
    if (!option.fallback.empty()) {
        help += fmt::format(" (default: {})", option.fallback);
    }
    return two_columns(fmt::format("{}--{}{}", letter, option.name, shown_value(option.value)),
                       help);
}

std::string options_block(std::string_view title, std::span<const OptionSpec> options) {
    if (options.empty()) {
        return {};
    }
    std::string out = fmt::format("\n{}:\n", title);
    for (const OptionSpec& option : options) {
        out += option_line(option);
    }
    return out;
}

std::string paragraphs(std::string_view text) {
    std::string out;
    for (const std::string_view paragraph : split(text, '\n')) {
        out += '\n' + wrapped(paragraph, 0, 0) + '\n';
    }
    return out;
}

// Stands for a blank where no line breaks; one column wide, in no usage line otherwise.
constexpr char kNoBreak = '~';

std::string usage_words(const CommandSpec& command) {
    std::string out = "ballast " + std::string(command.path);
    for (const ArgumentSpec& argument : command.arguments) {
        const std::string name =
            std::string(argument.value.placeholder) + (argument.many ? "..." : "");
        out += argument.required ? " " + name : " [" + name + "]";
    }
    for (const OptionSpec& option : command.options) {
        const std::string dashes = option.letter == 0 ? "--" + std::string(option.name)
                                                      : fmt::format("-{}", option.letter);
        // A blank inside brackets must not be where a line breaks: a no-break mark until then.
        const std::string shown = dashes + shown_value(option.value);
        std::string part = option.required ? " " + shown : " [" + shown + "]";
        std::ranges::replace(part.begin() + 1, part.end(), ' ', kNoBreak);
        out += part + (option.repeatable ? "..." : "");
    }
    return out;
}

std::string command_list(std::string_view word) {
    std::string out;
    for (const CommandSpec* command : commands_under(word)) {
        out += two_columns(command->path, command->summary);
    }
    return out;
}

std::string command_help(const CommandSpec& command) {
    std::string out = fmt::format("ballast {}: {}\n\nUsage: {}\n", command.path, command.summary,
                                  usage_line(command));
    out += paragraphs(command.text);
    if (!command.arguments.empty()) {
        out += "\nArguments:\n";
        for (const ArgumentSpec& argument : command.arguments) {
            out += two_columns(argument.value.placeholder, argument.help);
        }
    }
    if (commands_under(command.path).size() > 1) {
        out += "\nCommands:\n" + command_list(command.path);
    }
    out += options_block("Options", command.options);
    out += options_block("Global options", global_options());
    out += "\nExamples:\n";
    for (const ExampleSpec& example : command.examples) {
        out += fmt::format("  {}\n", example.command);
        if (!example.meaning.empty()) {
            out +=
                fmt::format("      {}\n", wrapped(example.meaning, kMeaningColumn, kMeaningColumn));
        }
    }
    out += "\nExit codes:\n";
    std::vector<ExitCodeSpec> codes = command.exit_codes;
    if (std::ranges::find(codes, 2, &ExitCodeSpec::code) == codes.end()) {
        codes.push_back({2, "the command line is wrong"});
    }
    std::ranges::sort(codes, {}, &ExitCodeSpec::code);
    for (const ExitCodeSpec& code : codes) {
        out +=
            fmt::format("  {}  {}\n", code.code, wrapped(code.meaning, kCodeColumn, kCodeColumn));
    }
    return out;
}

// "topic create|list", or "upgrade [finalize|revert]" if the word is a command by itself.
std::string command_summary(std::string_view word) {
    std::vector<std::string_view> verbs;
    for (const CommandSpec* command : commands_under(word)) {
        if (command->path != word) {
            verbs.push_back(command->path.substr(word.size() + 1));
        }
    }
    if (verbs.empty()) {
        return std::string(word);
    }
    if (constexpr std::size_t kVerbsInALine = 10; verbs.size() > kVerbsInALine) {
        return fmt::format("{0}{1}{2}, {0}{1}{3}", word, kNoBreak,
                           fmt::join(std::span(verbs).first(verbs.size() / 2), "|"),
                           fmt::join(std::span(verbs).subspan(verbs.size() / 2), "|"));
    }
    return find_command(word) != nullptr
               ? fmt::format("{}{}[{}]", word, kNoBreak, fmt::join(verbs, "|"))
               : fmt::format("{}{}{}", word, kNoBreak, fmt::join(verbs, "|"));
}

std::string subject_lines(const SubjectSpec& subject) {
    constexpr std::size_t kIndent = 4;
    std::vector<std::string> summaries;
    std::ranges::transform(subject.words, std::back_inserter(summaries), command_summary);
    const auto text = fmt::format("{}: {}", subject.title, join(summaries, ", "));
    auto lines = "  " + wrapped(text, kIndent, 2) + '\n';
    std::ranges::replace(lines, kNoBreak, ' ');
    return lines;
}

constexpr std::string_view kIntroduction =
    "Ballast operates Apache Kafka safely.\n\nUsage: ballast COMMAND [OPTIONS]\n";

std::string program_help() {
    constexpr std::array kCommon{"up",         "status",          "health", "logs",
                                 "topic list", "apply",           "roll",   "scale",
                                 "upgrade",    "operations show", "down"};
    std::string out = fmt::format("{}\nCommon commands:\n", kIntroduction);
    for (const auto* path : kCommon) {
        out += two_columns(path, find_command(path)->summary);
    }
    out +=
        "\nRun `ballast COMMAND --help` for details, or `ballast help all` for a summary of\n"
        "each command, the global options and the exit codes.\n"
        "\nAll commands by subject:\n";
    for (const SubjectSpec& subject : command_subjects()) {
        out += subject_lines(subject);
    }
    return out;
}

std::string all_commands_help() {
    std::string out(kIntroduction);
    for (const SubjectSpec& subject : command_subjects()) {
        out += fmt::format("\n{}:\n", subject.title);
        for (const auto word : subject.words) {
            out += command_list(word);
        }
    }
    return out + options_block("Global options", global_options()) +
           "\nExit codes:\n"
           "  0  the command succeeded, or the answer is yes\n"
           "  1  the command failed, or something is not ready or does not exist\n"
           "  2  the command line is wrong\n"
           "  3  something is unreachable or its state is unknown\n"
           "  4  the command was refused; the error says why\n"
           "  5  the command timed out\n";
}

std::string group_help(const GroupSpec& group) {
    std::string out = fmt::format("ballast {}: {}\n\nUsage: ballast {} COMMAND [OPTIONS]\n",
                                  group.name, group.summary, group.name);
    out += "\nCommands:\n" + command_list(group.name);
    out += options_block("Global options", global_options());
    out += fmt::format("\nRun `ballast {} COMMAND --help` for details.\n", group.name);
    return out;
}

}  // namespace

std::string usage_line(const CommandSpec& command) {
    constexpr std::size_t kIndent = 7;  // of "Usage: "
    std::string line = wrapped(usage_words(command), kIndent + 4, kIndent);
    std::ranges::replace(line, kNoBreak, ' ');
    return line;
}

std::string help_text(std::string_view path) {
    if (const CommandSpec* command = find_command(path); command != nullptr) {
        return command_help(*command);
    }
    if (path == kAllCommands) {
        return all_commands_help();
    }
    const auto groups = command_groups();
    const auto group = std::ranges::find(groups, path, &GroupSpec::name);
    return group == groups.end() ? program_help() : group_help(*group);
}

std::string short_usage(std::string_view path) {
    const CommandSpec* command = find_command(path);
    const std::string words = path.empty() ? "ballast" : "ballast " + std::string(path);
    const std::string usage =
        command != nullptr ? usage_line(*command) : words + " COMMAND [OPTIONS]";
    return fmt::format("usage: {}\nnext: {} --help\n", usage, words);
}

}  // namespace ballast::cli
