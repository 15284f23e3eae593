#include "coordinator/cli/frame/guesses.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "common/base/text.hpp"
#include "coordinator/cli/frame/command_table.hpp"
#include "coordinator/cli/frame/values.hpp"
#include "coordinator/cli/topics/kafka_tools.hpp"

namespace ballast::cli {
namespace {

enum class Verb : std::uint8_t {
    list,
    describe,
    create,
    alter,
    remove,
    start,
    stop,
    restart,
    hold,
    release,
    reset
};
enum class Noun : std::uint8_t { node, topic, group, operation, event, cluster };

template <class T>
struct Word {
    std::string_view said;
    T meant;
};

// Also as Kafka's tools have them: --list.
constexpr std::array kVerbs{Word{"list", Verb::list},
                            Word{"ls", Verb::list},
                            Word{"ps", Verb::list},
                            Word{"get", Verb::list},
                            Word{"view", Verb::list},
                            Word{"show", Verb::describe},
                            Word{"describe", Verb::describe},
                            Word{"desc", Verb::describe},
                            Word{"status", Verb::describe},
                            Word{"health", Verb::describe},
                            Word{"inspect", Verb::describe},
                            Word{"info", Verb::describe},
                            Word{"create", Verb::create},
                            Word{"make", Verb::create},
                            Word{"new", Verb::create},
                            Word{"add", Verb::create},
                            Word{"alter", Verb::alter},
                            Word{"edit", Verb::alter},
                            Word{"set", Verb::alter},
                            Word{"update", Verb::alter},
                            Word{"patch", Verb::alter},
                            Word{"delete", Verb::remove},
                            Word{"del", Verb::remove},
                            Word{"rm", Verb::remove},
                            Word{"remove", Verb::remove},
                            Word{"drop", Verb::remove},
                            Word{"destroy", Verb::remove},
                            Word{"start", Verb::start},
                            Word{"stop", Verb::stop},
                            Word{"kill", Verb::stop},
                            Word{"shutdown", Verb::stop},
                            Word{"drain", Verb::stop},
                            Word{"restart", Verb::restart},
                            Word{"reboot", Verb::restart},
                            Word{"bounce", Verb::restart},
                            Word{"pause", Verb::hold},
                            Word{"cordon", Verb::hold},
                            Word{"unpause", Verb::release},
                            Word{"uncordon", Verb::release},
                            Word{"resume", Verb::release},
                            Word{"reset-offsets", Verb::reset},
                            Word{"reset", Verb::reset}};

constexpr std::array kNouns{Word{"node", Noun::node},
                            Word{"nodes", Noun::node},
                            Word{"broker", Noun::node},
                            Word{"brokers", Noun::node},
                            Word{"server", Noun::node},
                            Word{"servers", Noun::node},
                            Word{"pod", Noun::node},
                            Word{"pods", Noun::node},
                            Word{"po", Noun::node},
                            Word{"container", Noun::node},
                            Word{"containers", Noun::node},
                            Word{"all", Noun::node},
                            Word{"topic", Noun::topic},
                            Word{"topics", Noun::topic},
                            Word{"kafkatopic", Noun::topic},
                            Word{"kafkatopics", Noun::topic},
                            Word{"group", Noun::group},
                            Word{"groups", Noun::group},
                            Word{"consumergroup", Noun::group},
                            Word{"consumergroups", Noun::group},
                            Word{"consumer-group", Noun::group},
                            Word{"consumer-groups", Noun::group},
                            Word{"operation", Noun::operation},
                            Word{"operations", Noun::operation},
                            Word{"event", Noun::event},
                            Word{"events", Noun::event},
                            Word{"ev", Noun::event},
                            Word{"cluster", Noun::cluster},
                            Word{"clusters", Noun::cluster},
                            Word{"kafka", Noun::cluster},
                            Word{"statefulset", Noun::cluster},
                            Word{"sts", Noun::cluster},
                            Word{"deployment", Noun::cluster}};

struct Meaning {
    Verb verb;
    std::optional<Noun> noun;  // none: none was said
    bool named;                // with names: "topic orders"
    std::string_view command;
};

constexpr std::array kMeanings{Meaning{Verb::list, {}, false, "status"},
                               Meaning{Verb::list, Noun::node, false, "status"},
                               Meaning{Verb::list, Noun::cluster, false, "status"},
                               Meaning{Verb::list, Noun::topic, false, "topic list"},
                               Meaning{Verb::list, Noun::group, false, "group list"},
                               Meaning{Verb::list, Noun::operation, false, "operations list"},
                               Meaning{Verb::list, Noun::event, false, "events"},
                               Meaning{Verb::describe, Noun::node, true, "node show"},
                               Meaning{Verb::describe, Noun::topic, true, "topic describe"},
                               Meaning{Verb::describe, Noun::group, true, "group describe"},
                               Meaning{Verb::describe, Noun::operation, true, "operations show"},
                               Meaning{Verb::create, Noun::cluster, false, "up"},
                               Meaning{Verb::create, Noun::topic, true, "topic create"},
                               Meaning{Verb::alter, Noun::topic, true, "topic alter"},
                               Meaning{Verb::remove, Noun::topic, true, "topic delete"},
                               Meaning{Verb::remove, Noun::group, true, "group delete"},
                               Meaning{Verb::remove, Noun::node, true, "node stop"},
                               Meaning{Verb::remove, Noun::cluster, false, "down --purge"},
                               Meaning{Verb::start, {}, false, "up"},
                               Meaning{Verb::start, Noun::cluster, false, "up"},
                               Meaning{Verb::start, Noun::node, true, "node start"},
                               Meaning{Verb::stop, {}, false, "down"},
                               Meaning{Verb::stop, Noun::cluster, false, "down"},
                               Meaning{Verb::stop, Noun::node, true, "node stop"},
                               Meaning{Verb::restart, {}, false, "roll"},
                               Meaning{Verb::restart, Noun::cluster, false, "roll"},
                               Meaning{Verb::restart, Noun::node, false, "roll"},
                               Meaning{Verb::restart, Noun::node, true, "node restart"},
                               Meaning{Verb::hold, Noun::node, true, "node hold"},
                               Meaning{Verb::release, Noun::node, true, "node release"},
                               Meaning{Verb::reset, Noun::group, true, "group reset"}};

struct Phrase {
    std::string_view said;  // the first words
    std::string_view command;
    std::string_view advice = {};  // where there is none
    bool with_nodes = false;       // the other words are nodes, else they are left out
};

constexpr std::string_view kNothingInside =
    "nodes are processes on this host: `ballast node show NODE` shows a node's directory, `ballast "
    "kafka TOOL` runs Kafka's tools, and `ballast jmx` reads MBeans";
constexpr std::string_view kSize =
    "`ballast scale kafka N` and `ballast scale zookeeper N` change the number of nodes";

// What is no verb with a noun. The first that fits counts.
constexpr std::array kPhrases{Phrase{"rollout status", "operations show"},
                              Phrase{"rollout history", "operations list"},
                              Phrase{"rollout pause", "operations pause"},
                              Phrase{"rollout resume", "operations resume"},
                              Phrase{"rollout restart", "roll"},
                              Phrase{"rollout undo", "operations cancel"},
                              Phrase{"rollback", "operations rollback"},
                              Phrase{"rolling-restart", "roll"},
                              Phrase{"cluster-info", "status"},
                              Phrase{"stats", "top"},
                              Phrase{"log", "logs", {}, true},
                              Phrase{"logs", "logs", {}, true},
                              Phrase{"top", "top"},
                              Phrase{"-v", "version"},
                              Phrase{"-V", "version"},
                              Phrase{"run", "up"},
                              Phrase{"exec", {}, kNothingInside},
                              Phrase{"attach", {}, kNothingInside},
                              Phrase{"ssh", {}, kNothingInside},
                              Phrase{"cp", {}, kNothingInside},
                              Phrase{"scale", {}, kSize}};

// The only commands that a guess may run.
constexpr std::array<std::string_view, 14> kOnlyRead{
    "status",     "logs",           "events",          "top",
    "health",     "version",        "topic list",      "topic describe",
    "group list", "group describe", "operations list", "operations show",
    "node show",  "config validate"};

struct Spelling {
    std::string_view said;
    std::string_view meant;  // empty: it goes without saying
};
constexpr std::array kSpellings{Spelling{"-A", {}},
                                Spelling{"--all-namespaces", {}},
                                Spelling{"-a", {}},
                                Spelling{"--all-groups", {}},
                                Spelling{"--all-topics", {}},
                                Spelling{"--members", {}},
                                Spelling{"--offsets", {}},
                                Spelling{"--state", {}},
                                Spelling{"--verbose", {}},
                                Spelling{"--if-exists", {}},
                                Spelling{"--if-not-exists", {}},
                                Spelling{"--execute", {}},
                                Spelling{"--force", {}},
                                Spelling{"--under-replicated-partitions", "--under-replicated"},
                                Spelling{"--at-min-isr-partitions", "--at-min-isr"},
                                Spelling{"--under-min-isr-partitions", "--at-min-isr"},
                                Spelling{"--unavailable-partitions", "--unavailable"}};

template <class T, std::size_t N>
std::optional<T> meant_by(const std::array<Word<T>, N>& words, std::string_view said) {
    const auto found = std::ranges::find(words, said, &Word<T>::said);
    return found == words.end() ? std::nullopt : std::optional(found->meant);
}

bool is_any_of(std::string_view word, std::initializer_list<std::string_view> words) {
    return std::ranges::find(words, word) != words.end();
}

// "nodes" alone asks for them, like "topics".
bool is_group(std::string_view word) {
    const auto groups = command_groups();
    return word != "nodes" && std::ranges::find(groups, word, &GroupSpec::name) != groups.end();
}

// A line taken apart: what was said of whom, and what goes along.
struct Line {
    std::vector<std::string> cluster;  // --name and the like
    std::vector<std::string> plain;    // words up to the first option, and other names
    std::vector<std::string> verbs;    // "--list"
    std::vector<std::string> names;    // of --topic, --group
    std::vector<std::string> options;
    std::optional<Noun> noun;
    std::string bootstrap;
};

// Options whose next word is no value, whichever command has them.
bool is_flag(std::string_view option, std::string_view first_word) {
    if (is_any_of(option, {"-w", "-y", "-it", "-i", "-t", "-v", "-V"})) {
        return true;
    }
    if (option == "-f") {  // elsewhere a file
        return first_word.starts_with("log") || first_word == "events";
    }
    for (const auto& command : command_table()) {
        for (const auto& known : command.options) {
            if (option.starts_with("--") && option.substr(2) == known.name) {
                return known.value.kind == ValueKind::flag;
            }
        }
    }
    return false;
}

Line take_apart(std::span<const std::string> words) {
    Line line;
    const bool of_group = std::ranges::any_of(words, [](const std::string& word) {
        return word == "--group" || word.starts_with("--group=") ||
               meant_by(kNouns, tool_name(word)) == Noun::group;
    });
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string& word = words[i];
        const std::string first = line.plain.empty() ? "" : line.plain.front();
        if (!word.starts_with('-') || word == "-") {
            line.plain.push_back(word);
            continue;
        }
        const auto equals = word.find('=');
        const auto name = word.substr(0, equals);
        const bool has_value = i + 1 < words.size() && !words[i + 1].starts_with('-');
        if (const auto* const other = std::ranges::find(kSpellings, name, &Spelling::said);
            other != kSpellings.end() && !(name == "--state" && has_value)) {
            if (!other->meant.empty()) {
                line.options.emplace_back(other->meant);
            }
            continue;
        }
        if (name.starts_with("--") && meant_by(kVerbs, name.substr(2)) && name != "--reset") {
            line.verbs.push_back(name.substr(2));
            continue;
        }
        std::vector<std::string> given{word};
        std::string value = equals == word.npos ? "" : word.substr(equals + 1);
        if (equals == word.npos && !is_flag(name, first) && has_value) {
            value = words[++i];
            given.push_back(value);
        }
        const bool is_tail = name == "-n" && first.starts_with("log") && parse_integer(value);
        if (!is_tail && is_any_of(name, {"--name", "-n", "--namespace", "--dir", "--no-color"})) {
            given.front().replace(0, name.size(), name == "--namespace" ? "--name" : name);
            line.cluster.insert(line.cluster.end(), given.begin(), given.end());
        } else if (is_any_of(name, {"--bootstrap-server", "--broker-list", "--zookeeper"})) {
            line.bootstrap = value;
        } else if (name == "--group" || (name == "--topic" && !of_group) || name == "--node") {
            line.names.push_back(value);
            line.noun = name == "--group"   ? Noun::group
                        : name == "--topic" ? Noun::topic
                                            : Noun::node;
        } else if (name == "-f" && !value.empty()) {
            line.options.insert(line.options.end(), {"--file", value});
        } else {
            line.options.insert(line.options.end(), given.begin(), given.end());
        }
    }
    return line;
}

std::optional<Guess> finish(const Line& line, std::string_view command,
                            std::vector<std::string> names) {
    Guess guess{.words = line.cluster, .has_names = !names.empty(), .bootstrap = line.bootstrap};
    for (const auto word : split(command, ' ')) {
        guess.words.emplace_back(word);
        if (!word.starts_with('-')) {
            guess.command += (guess.command.empty() ? "" : " ") + std::string(word);
        }
    }
    guess.words.insert(guess.words.end(), names.begin(), names.end());
    guess.words.insert(guess.words.end(), line.options.begin(), line.options.end());
    guess.only_reads = std::ranges::find(kOnlyRead, guess.command) != kOnlyRead.end();
    return guess;
}

// "topic/orders" and "topic orders" are the same.
std::vector<std::string> without_slashes(const std::vector<std::string>& words) {
    std::vector<std::string> out;
    for (const auto& word : words) {
        const auto slash = word.find('/');
        if (slash != word.npos && meant_by(kNouns, std::string_view(word).substr(0, slash))) {
            out.push_back(word.substr(0, slash));
            out.push_back(word.substr(slash + 1));
        } else {
            out.push_back(word);
        }
    }
    return out;
}

std::optional<Guess> guess_phrase(const Line& line) {
    const auto& words = line.plain.empty() ? line.options : line.plain;
    for (const auto& phrase : kPhrases) {
        const auto said = split(phrase.said, ' ');
        if (words.size() < said.size() || !std::equal(said.begin(), said.end(), words.begin())) {
            continue;
        }
        if (phrase.command.empty()) {
            return Guess{.advice = std::string(phrase.advice)};
        }
        std::vector<std::string> names;
        if (phrase.with_nodes) {
            names = without_slashes({line.plain.begin() + 1, line.plain.end()});
            std::erase_if(names,
                          [](const auto& word) { return meant_by(kNouns, word) == Noun::node; });
        }
        auto others = line;
        std::erase(others.options, phrase.said);
        return finish(others, phrase.command, std::move(names));
    }
    return std::nullopt;
}

// A tool of Kafka's that no command of ours stands for.
std::optional<Guess> guess_tool(std::span<const std::string> words) {
    if (words.empty() || words.front().starts_with('-') || is_node_word(words.front()) ||
        meant_by(kVerbs, words.front()) || meant_by(kNouns, tool_name(words.front()))) {
        return std::nullopt;
    }
    const auto tool = find_tool(words.front());
    if (!tool) {
        return tool.error().kind != ErrorKind::refused
                   ? std::nullopt
                   : std::optional(Guess{.advice = tool.error().message});
    }
    Guess guess{.words = {"kafka", std::string((*tool)->name)}, .command = "kafka"};
    guess.words.insert(guess.words.end(), words.begin() + 1, words.end());
    return guess;
}

}  // namespace

std::optional<Guess> guess(std::span<const std::string> words) {
    if (words.empty()) {
        return std::nullopt;
    }
    if (auto tool = guess_tool(words)) {
        return tool;
    }
    const auto line = take_apart(words);
    if (auto phrase = guess_phrase(line)) {
        return phrase;
    }
    // Verb and noun come first, in any order; the other words are names.
    const auto plain = without_slashes(line.plain);
    auto verb = line.verbs.empty() ? std::nullopt : meant_by(kVerbs, line.verbs.front());
    std::optional<Noun> noun;
    std::size_t used = 0;
    for (; used < plain.size(); ++used) {
        const auto word = tool_name(plain[used]);
        if (const auto deed = meant_by(kVerbs, word); deed && !verb) {
            verb = deed;
        } else if (const auto thing = meant_by(kNouns, word); thing && !noun) {
            noun = thing;
        } else {
            break;
        }
    }
    std::vector<std::string> names(plain.begin() + static_cast<std::ptrdiff_t>(used), plain.end());
    names.insert(names.end(), line.names.begin(), line.names.end());
    const bool are_nodes = !names.empty() && std::ranges::all_of(names, is_node_word);
    if (!noun) {
        noun = line.noun;
    }
    if (are_nodes && (!noun || noun == Noun::cluster)) {
        noun = Noun::node;
    }
    // "topic lst" is a slip of the pen, "topics" and "node kafka-0" are none.
    if (!verb && noun && (are_nodes || !is_group(plain.empty() ? "" : plain.front()))) {
        verb = Verb::list;
    }
    if (verb == Verb::list || verb == Verb::describe) {
        verb = names.empty() ? Verb::list : Verb::describe;
    }
    const auto* const meaning = std::ranges::find_if(kMeanings, [&](const Meaning& row) {
        return row.verb == verb && row.noun == noun && row.named == !names.empty();
    });
    return meaning == kMeanings.end() ? std::nullopt : finish(line, meaning->command, names);
}

}  // namespace ballast::cli
