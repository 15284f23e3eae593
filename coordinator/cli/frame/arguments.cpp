// The only translation unit that includes CLI11, which takes seconds to compile.
#include "coordinator/cli/frame/arguments.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "common/base/text.hpp"
#include "coordinator/cli/frame/settled_arguments.hpp"

namespace ballast::cli {
namespace {

// Where CLI11 puts what it reads; the addresses must stay, so it is a list of unique pointers.
struct Binding {
    std::string path;
    const OptionSpec* option = nullptr;  // null: the positionals
    CLI::Option* handle = nullptr;
    std::vector<std::string> values;
};
using Bindings = std::vector<std::unique_ptr<Binding>>;
constexpr int kManyValues = 100'000;

std::string option_names(const OptionSpec& option) {
    const std::string dashes = "--" + std::string(option.name);
    return option.letter == 0 ? dashes : fmt::format("-{},{}", option.letter, dashes);
}

// `takes_more`: also `--node kafka-1 kafka-2`.
void bind_option(CLI::App& app, const std::string& path, const OptionSpec& option,
                 Bindings& bindings, bool takes_more = false) {
    auto binding = std::make_unique<Binding>();
    binding->path = path;
    binding->option = &option;
    if (option.value.kind == ValueKind::flag) {
        binding->handle = app.add_flag(option_names(option))->disable_flag_override();
    } else {
        // "[a-z]" is a text, not CLI11's list.
        binding->handle = app.add_option(option_names(option), binding->values)
                              ->expected(1, takes_more ? kManyValues : 1)
                              ->allow_extra_args(takes_more);
        binding->handle->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
    }
    bindings.push_back(std::move(binding));
}

void bind_command(CLI::App& app, const CommandSpec& command, Bindings& bindings) {
    const std::string path(command.path);
    for (const OptionSpec& option : command.options) {
        // Where arguments may follow, the second word is one.
        bind_option(app, path, option, bindings, option.repeatable && command.arguments.empty());
    }
    auto positionals = std::make_unique<Binding>();
    positionals->path = path;
    positionals->handle =
        app.add_option("arguments", positionals->values)->expected(0, kManyValues);
    bindings.push_back(std::move(positionals));
}

// Only the commands that `line` may name get their options, which takes most of the time.
std::unique_ptr<CLI::App> make_app(std::span<const std::string> line, Bindings& bindings) {
    auto root = std::make_unique<CLI::App>("", "ballast");
    root->set_help_flag();
    root->require_subcommand(0, 1);
    root->fallthrough();
    for (const OptionSpec& option : global_options()) {
        if (option.name == "help") {
            root->set_help_flag("-h,--help");
        } else {
            bind_option(*root, {}, option, bindings);
        }
    }
    for (const GroupSpec& group : command_groups()) {
        root->add_subcommand(std::string(group.name))->require_subcommand(0, 1);
    }
    for (const CommandSpec& command : command_table()) {
        const auto words = split(command.path, ' ');
        CLI::App* parent =
            words.size() == 1 ? root.get() : root->get_subcommand(std::string(words[0]));
        CLI::App* const app = parent->add_subcommand(std::string(words.back()));
        if (std::ranges::find(line, words.back()) != line.end()) {
            bind_command(*app, command, bindings);
        }
    }
    return root;
}

// The command as far as CLI11 understood it: "topic create".
std::string parsed_path(const CLI::App& root) {
    std::string path;
    const CLI::App* app = &root;
    while (!app->get_subcommands().empty()) {
        app = app->get_subcommands().front();
        path += (path.empty() ? "" : " ") + app->get_name();
    }
    return path;
}

std::string did_you_mean(std::string_view word, std::span<const std::string> candidates) {
    const auto near = nearest(word, candidates);
    return near ? fmt::format("did you mean {}?", *near) : "";
}

// Commands one word below `path`.
std::vector<std::string> next_words(std::string_view path) {
    std::vector<std::string> words;
    for (const CommandSpec& command : command_table()) {
        const auto parts = split(command.path, ' ');
        const bool is_below = path.empty() || (parts.size() == 2 && parts[0] == path);
        const auto word = is_below ? parts[path.empty() ? 0 : 1] : std::string_view();
        if (is_below && !command.hidden && std::ranges::find(words, word) == words.end()) {
            words.emplace_back(word);
        }
    }
    return words;
}

std::string hint_for_option(const std::string& path, std::string_view word) {
    const std::string_view name = word.substr(0, word.find('='));
    if (path == "topic alter" && name == "--replication-factor") {
        return "to change the replication factor, run `ballast rebalance --topic NAME "
               "--replication-factor N`";
    }
    std::vector<std::string> known;
    const auto add = [&](const OptionSpec& option) {
        known.push_back("--" + std::string(option.name));
    };
    std::ranges::for_each(global_options(), add);
    if (const CommandSpec* command = find_command(path); command != nullptr) {
        std::ranges::for_each(command->options, add);
    }
    if (const auto near = nearest(name, known)) {
        return fmt::format("did you mean {}?", *near);
    }
    // Another command is named only if it is in the same group or the only one with the option.
    const auto group_of = [](std::string_view words) { return words.substr(0, words.find(' ')); };
    std::vector<std::string_view> owners;
    for (const CommandSpec& command : command_table()) {
        if (std::ranges::any_of(command.options, [&](const OptionSpec& option) {
                return name == "--" + std::string(option.name);
            })) {
            owners.emplace_back(command.path);
        }
    }
    const auto owner =
        owners.size() == 1 ? owners.begin() : std::ranges::find(owners, group_of(path), group_of);
    if (owner != owners.end()) {
        return fmt::format("{} is an option of `ballast {}`", name, *owner);
    }
    return owners.empty() || path.empty() ? std::string()
                                          : fmt::format("`ballast {}` has no such option", path);
}

UsageError unexpected_word(const std::string& path, const std::string& word) {
    if (word.size() > 1 && word.starts_with('-')) {
        return {path, fmt::format("unknown option {}", word.substr(0, word.find('='))),
                hint_for_option(path, word)};
    }
    const auto known = next_words(path);
    if (!known.empty()) {
        std::string hint = did_you_mean(word, known);
        if (hint.empty()) {
            hint = "available commands: " + join(known, ", ");
        }
        return {path, fmt::format("unknown command '{}'", path.empty() ? word : path + " " + word),
                std::move(hint)};
    }
    return {path, fmt::format("unexpected argument '{}'", word), {}};
}

// CLI11 says "--tail: 1 required TEXT missing" and the like; the option's name comes first.
UsageError wrong_count(const std::string& path, std::string_view what) {
    std::string name(what.substr(0, what.find_first_of(": ")));
    if (!name.starts_with('-')) {
        name.insert(0, "--");
    }
    const bool is_flag = what.find("flag override") != std::string_view::npos;
    return {path, is_flag ? name + " takes no value" : name + " needs a value", {}};
}

// CLI11 takes the next word as the value of `--name=`, so that an empty shell variable would name
// something else.
const std::string* empty_value(std::span<const std::string> words) {
    const auto found = std::ranges::find_if(words, [](const std::string& word) {
        return word.starts_with("--") && word.ends_with('=');
    });
    return found == words.end() ? nullptr : &*found;
}

// CLI11 takes any next word as a value, also the next option: `down --name --purge`.
std::optional<UsageError> swallowed_option(const std::string& path, const Binding& binding,
                                           std::span<const std::string> words) {
    for (const std::string& value : binding.values) {
        if (value.starts_with("--") && std::ranges::find(words, value) != words.end()) {
            const std::string name = "--" + std::string(binding.option->name);
            return UsageError{path, name + " needs a value",
                              fmt::format("if {0} is the value, write {1}={0}", value, name)};
        }
    }
    return std::nullopt;
}

// `-f FILE` for a first argument that has an option, too.
void take_argument_options(Arguments& arguments) {
    for (const OptionSpec& option : arguments.command->options) {
        const auto given = arguments.options.find(std::string(option.name));
        if (option.is_argument && given != arguments.options.end()) {
            arguments.positionals.insert(arguments.positionals.begin(), given->second.front());
            arguments.options.erase(given);
        }
    }
}

std::variant<Arguments, HelpWanted, UsageError> collect(const CLI::App& root,
                                                        const Bindings& bindings,
                                                        std::span<const std::string> words,
                                                        std::span<const std::string> rest) {
    const std::string path = parsed_path(root);
    for (const auto& binding : bindings) {
        if (binding->option != nullptr) {
            if (auto error = swallowed_option(path, *binding, words)) {
                return *std::move(error);
            }
        }
    }
    if (const auto extras = root.remaining(true); !extras.empty()) {
        // `delete topic orders`: what is unknown stands before the command that was found.
        const bool is_first = !words.empty() && words.front() == extras.front();
        return unexpected_word(is_first ? "" : path, extras.front());
    }
    Arguments arguments;
    arguments.command = find_command(path);
    if (arguments.command == nullptr) {
        return UsageError{
            path, path.empty() ? "a command is missing" : "a subcommand of " + path + " is missing",
            "available commands: " + join(next_words(path), ", ")};
    }
    for (const auto& binding : bindings) {
        const bool of_command = binding->path.empty() || binding->path == path;
        if (!of_command || binding->handle->count() == 0) {
            continue;
        }
        if (binding->option == nullptr) {
            arguments.positionals = binding->values;
        } else if (!binding->option->repeatable && binding->values.size() > 1) {
            return UsageError{path, fmt::format("--{} is given twice", binding->option->name), {}};
        } else if (binding->option->value.kind == ValueKind::flag) {
            arguments.options[std::string(binding->option->name)] = {""};
        } else {
            arguments.options[std::string(binding->option->name)] = binding->values;
        }
    }
    take_argument_options(arguments);
    arguments.positionals.insert(arguments.positionals.end(), rest.begin(), rest.end());
    const auto& expected = arguments.command->arguments;
    const std::size_t given = arguments.positionals.size();
    if (given < expected.size() && expected[given].required) {
        return UsageError{path, fmt::format("{} is missing", expected[given].value.placeholder),
                          describe_missing(expected[given].help)};
    }
    if (given > expected.size() && (expected.empty() || !expected.back().many)) {
        return unexpected_word(path, arguments.positionals[expected.size()]);
    }
    return arguments;
}

// How many words are ours: the others follow "--", or the name of a tool that they are for.
std::size_t count_own(std::span<const std::string> words) {
    const CommandSpec* command = nullptr;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string& word = words[i];
        if (word == "--") {
            return i;
        }
        if (word.starts_with('-')) {
            const bool has_value = std::ranges::any_of(global_options(), [&](const auto& option) {
                return option.value.kind != ValueKind::flag &&
                       (word == "--" + std::string(option.name) ||
                        (option.letter != 0 && word == std::string{'-', option.letter}));
            });
            i += has_value ? 1 : 0;
        } else if (command != nullptr && command->passes_on) {
            return i + 1;
        } else if (command == nullptr) {
            command = find_command(word);
            if (command == nullptr || !command->passes_on) {
                break;
            }
        }
    }
    return static_cast<std::size_t>(std::ranges::find(words, "--") - words.begin());
}

// CLI11 takes "-5" for an option: `--shift-by -5` becomes `--shift-by=-5`.
std::vector<std::string> with_negative_values(std::span<const std::string> words) {
    std::vector<std::string> out;
    for (const std::string& word : words) {
        const bool negative = word.size() > 1 && word.front() == '-' &&
                              std::all_of(word.begin() + 1, word.end(), is_digit);
        if (negative && !out.empty() && out.back().starts_with("--") && !out.back().contains('=')) {
            out.back() += "=" + word;
        } else {
            out.push_back(word);
        }
    }
    return out;
}

// What `ballast help WORD...` is about.
std::variant<Arguments, HelpWanted, UsageError> help_about(const std::vector<std::string>& words) {
    const auto path = join(words, " ");
    const auto groups = command_groups();
    if (path.empty() || path == kAllCommands || find_command(path) != nullptr ||
        std::ranges::find(groups, path, &GroupSpec::name) != groups.end()) {
        return HelpWanted{path};
    }
    return UsageError{
        {}, fmt::format("unknown command '{}'", path), did_you_mean(words.front(), next_words({}))};
}

// The same line with the word `list` where a group alone means that; else empty.
std::vector<std::string> with_list(const CLI::App& root, std::span<const std::string> words) {
    const auto path = parsed_path(root);
    const auto groups = command_groups();
    const auto group = std::ranges::find(groups, path, &GroupSpec::name);
    const auto others = root.remaining(true);
    if (group == groups.end() || !group->lists_alone ||
        (!others.empty() && !others.front().starts_with('-'))) {
        return {};
    }
    std::vector<std::string> whole(words.begin(), words.end());
    whole.insert(std::find(whole.rbegin(), whole.rend(), path).base(), "list");
    return whole;
}

}  // namespace

std::variant<Arguments, HelpWanted, UsageError> parse_arguments(
    std::span<const std::string> words) {
    Bindings bindings;
    const auto root = make_app(words, bindings);
    // What follows "--" is for us: CLI11 2.1 gives it to the parent command.
    const auto own = count_own(words);
    const auto first = with_negative_values(words.first(own));
    auto rest = words.subspan(own);
    if (!rest.empty() && rest.front() == "--") {
        rest = rest.subspan(1);
    }
    if (const std::string* word = empty_value(first); word != nullptr) {
        return UsageError{{}, word->substr(0, word->size() - 1) + " has an empty value", {}};
    }
    root->allow_extras();
    try {
        // CLI11 takes them from the back.
        root->parse(std::vector<std::string>(first.rbegin(), first.rend()));
    } catch (const CLI::CallForHelp&) {
        return HelpWanted{parsed_path(*root)};
    } catch (const CLI::ExtrasError&) {
        // Named below.
    } catch (const CLI::Error& error) {
        return wrong_count(parsed_path(*root), error.what());
    }
    if (const auto whole = with_list(*root, words); !whole.empty()) {
        return parse_arguments(whole);
    }
    auto sorted = collect(*root, bindings, first, rest);
    const auto* arguments = std::get_if<Arguments>(&sorted);
    return arguments != nullptr && arguments->command->path == "help"
               ? help_about(arguments->positionals)
               : std::move(sorted);
}

}  // namespace ballast::cli
