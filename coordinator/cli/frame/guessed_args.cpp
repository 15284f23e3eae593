// Command lines of people who know other tools.
#include <algorithm>
#include <utility>

#include "common/base/shell_word.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/frame/args.hpp"
#include "coordinator/cli/frame/guesses.hpp"

namespace ballast::cli {
namespace {

std::string as_typed(const std::vector<std::string>& words) {
    std::string line = "ballast";
    for (const auto& word : words) {
        line += " " + shell_word(word);
    }
    return line;
}

// Whether the first word is the command's: in `get events` it is not.
bool begins_with(std::span<const std::string> words, std::string_view path) {
    const auto command = std::ranges::find(words, split(path, ' ').front());
    return std::all_of(words.begin(), command, [&](const std::string& word) {
        return word.starts_with('-') || (&word != words.data() && (&word - 1)->starts_with('-'));
    });
}

std::variant<Invocation, HelpWanted, UsageError> guessed(std::span<const std::string> words,
                                                         UsageError error) {
    const auto idea = guess(words);
    if (!idea) {
        return error;
    }
    if (idea->command.empty()) {
        error.hint = idea->advice;
        return error;
    }
    auto meant = parse_exact_args(idea->words);
    // What is a command of ours already is never taken for another one.
    const bool is_ours = find_command(error.path) != nullptr && begins_with(words, error.path);
    const bool is_same = is_ours && error.path == idea->command;
    if (is_ours && !is_same && !idea->has_names) {
        return error;
    }
    if (auto* invocation = std::get_if<Invocation>(&meant)) {
        if (idea->only_reads && (is_same || !is_ours)) {
            invocation->taken_for = is_same ? "" : as_typed(idea->words);
            invocation->bootstrap = idea->bootstrap;
            return std::move(*invocation);
        }
        error.hint.clear();
        error.next = as_typed(idea->words);
        return error;
    }
    if (is_ours) {
        return error;
    }
    if (idea->only_reads) {
        return meant;
    }
    error.hint.clear();
    error.next = "ballast " + idea->command + " --help";
    return error;
}

// The words beside `help` or --help; empty: nobody asks for help.
std::vector<std::string> helped_words(std::span<const std::string> words) {
    std::vector<std::string> others(words.begin(), words.end());
    const auto asked = std::erase_if(
        others, [](const std::string& word) { return word == "--help" || word == "-h"; });
    if (!others.empty() && others.front() == "help") {
        others.erase(others.begin());
        return others;
    }
    return asked > 0 ? others : std::vector<std::string>();
}

}  // namespace

std::variant<Invocation, HelpWanted, UsageError> parse_args(std::span<const std::string> words) {
    auto parsed = parse_exact_args(words);
    auto* error = std::get_if<UsageError>(&parsed);
    const auto* help = std::get_if<HelpWanted>(&parsed);
    if (error != nullptr || (help != nullptr && help->path.empty())) {
        const auto about = helped_words(words);
        if (const auto idea = guess(about); idea && !idea->command.empty()) {
            return HelpWanted{idea->command};
        }
    }
    return error != nullptr ? guessed(words, std::move(*error)) : std::move(parsed);
}

}  // namespace ballast::cli
