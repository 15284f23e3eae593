// Every command, argument and option of `ballast`, as data: the parser, the help texts and the
// shell completions are all made from this one table.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <vector>
#include "common/base/result.hpp"
#include "common/base/risk.hpp"

namespace ballast::cli {

class Reader;
class Terminal;
struct ClusterChoice;

// What a value is: how it is checked and what a shell offers for it.
enum class ValueKind : std::uint8_t {
    flag,      // no value
    text,      // any text that is not empty
    integer,   // from `smallest` to `largest`
    duration,  // "5m"; from `smallest` to `largest` seconds where these are given
    moment,    // a duration before now, or an RFC 3339 time
    choice,    // one of `choices`
    file,
    folder,
    cluster,     // the name of a cluster
    node,        // "kafka-0"
    maybe_node,  // a node, or any text: the argument behind it
    topic,       // a topic's name
    group,       // a consumer group's name
    key_value,   // "retention.ms=60000"
    anything,    // passed on as it is, also empty
};

struct ValueSpec {
    ValueKind kind = ValueKind::text;
    std::string_view placeholder;  // "FORMAT"
    std::vector<std::string_view> choices;
    std::int64_t smallest = 0;
    std::int64_t largest = 0;
    bool odd = false;       // of an integer: even ones are refused
    std::string_view word;  // of an integer: what may stand in its place ("auto")
};

struct OptionSpec {
    char letter = 0;        // 'o' of -o; 0: none
    std::string_view name;  // without dashes: "output"
    ValueSpec value;
    std::string_view fallback;  // used when not given; empty: nothing is used
    std::string_view help;
    bool repeatable = false;
    bool required = false;
    bool is_argument = false;      // another way to give the first argument
    std::string_view one_of;       // of the options with the same words here exactly one is given
    bool collects_result = false;  // see result_output()
};

struct ArgumentSpec {
    ValueSpec value;
    std::string_view help;
    bool required = true;
    bool many = false;
};

struct ExampleSpec {
    std::string_view command;
    std::string_view meaning;
};

struct ExitCodeSpec {
    int code = 0;
    std::string_view meaning;
};

enum class Waits : std::uint8_t {
    on_request,  // It returns once the operation has started, unless --wait or --timeout is given.
    by_default,  // It follows the operation, unless --no-wait is given.
    always,      // The command itself finishes the work, so it refuses --no-wait.
};

// How a command treats its operation. Its shared options follow from this: --wait, --no-wait and
// --timeout always, and the others as noted.
struct OperationSpec {
    Waits waits = Waits::on_request;
    bool starts = true;     // It starts the operation instead of steering one, and takes --reason.
    bool plans = false;     // It takes --dry-run.
    bool restarts = false;  // It takes the flag of Risk::unavailable.
    std::string_view timeout = {};  // This is the default; without one, there is no limit.
    // These replace the usual help texts.
    std::string_view timeout_help = {};
    std::string_view unavailable_help = {};
};

// Runs a command whose arguments have been checked. Returns its exit code, or an error that has not
// been reported yet.
using Handler =
    std::function<Result<int>(const Reader& read, const ClusterChoice& choice, Terminal& terminal)>;

struct CommandSpec {
    std::string_view path;  // "topic create"
    Handler run = nullptr;
    std::string_view summary;  // one line
    std::string_view text;     // what it does; paragraphs are separated by a line feed
    std::vector<ArgumentSpec> arguments;
    std::vector<OptionSpec> options;  // command_table() adds the shared ones
    std::optional<OperationSpec> operation = {};
    std::string_view confirms = {};  // If the command can ask a question, this is the help of -y.
    std::vector<Risk> risks = {};    // It can cause these, and takes their flags.
    std::vector<ExampleSpec> examples;
    std::vector<ExitCodeSpec> exit_codes;  // beside 2, which all have
    bool hidden = false;                   // for completion scripts, not for people
    bool ignores_context = false;          // it works on this host's files, never in a pod
    bool passes_on =
        false;  // what follows the first argument is somebody else's: no options of ours
};

struct GroupSpec {
    std::string_view name;  // "topic"
    std::string_view summary;
    bool lists_alone = false;  // `ballast operations` is `ballast operations list`
};

// A heading of `ballast --help` and of the CLI reference.
struct SubjectSpec {
    std::string_view title;
    std::vector<std::string_view> words;  // the first words of its commands
};

std::span<const SubjectSpec> command_subjects();
// The commands whose first word is `word`.
std::vector<const CommandSpec*> commands_under(std::string_view word);

std::span<const CommandSpec> command_table();
std::span<const GroupSpec> command_groups();
// Taken before and after every command.
std::span<const OptionSpec> global_options();

// Null where there is no such command.
const CommandSpec* find_command(std::string_view path);

}  // namespace ballast::cli
