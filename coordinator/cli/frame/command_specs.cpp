#include "coordinator/cli/frame/command_specs.hpp"

#include <algorithm>
#include <utility>

namespace ballast::cli {

ValueSpec flag() {
    return {.kind = ValueKind::flag};
}

ValueSpec value(ValueKind kind, std::string_view placeholder) {
    return {.kind = kind, .placeholder = placeholder};
}

ValueSpec choice(std::string_view placeholder, std::vector<std::string_view> choices) {
    return {.kind = ValueKind::choice, .placeholder = placeholder, .choices = std::move(choices)};
}

ValueSpec integer(std::string_view placeholder, std::int64_t smallest, std::int64_t largest) {
    return {.kind = ValueKind::integer,
            .placeholder = placeholder,
            .smallest = smallest,
            .largest = largest};
}

ValueSpec integer_or(std::string_view placeholder, std::int64_t smallest, std::int64_t largest,
                     std::string_view word) {
    auto spec = integer(placeholder, smallest, largest);
    spec.word = word;
    return spec;
}

ValueSpec duration(std::string_view placeholder, std::int64_t smallest, std::int64_t largest) {
    auto spec = integer(placeholder, smallest, largest);
    spec.kind = ValueKind::duration;
    return spec;
}

ValueSpec odd_integer(std::string_view placeholder, std::int64_t smallest, std::int64_t largest) {
    auto spec = integer(placeholder, smallest, largest);
    spec.odd = true;
    return spec;
}

OptionSpec output(std::vector<std::string_view> formats) {
    const std::string_view first = formats.front();
    return {.letter = 'o',
            .name = "output",
            .value = choice("FORMAT", std::move(formats)),
            .fallback = first,
            .help = "Output format"};
}

OptionSpec result_output(std::string_view name) {
    auto option = output({"text", "json", "yaml"});
    option.name = name;
    option.collects_result = true;
    return option;
}

OptionSpec timeout(std::string_view fallback, std::string_view help) {
    return {.name = "timeout",
            .value = value(ValueKind::duration, "DURATION"),
            .fallback = fallback,
            .help = help};
}

OptionSpec since() {
    return {
        .name = "since",
        .value = value(ValueKind::moment, "TIME"),
        .help =
            "Show only entries after this time: a duration such as 5m, or 2026-01-31T09:00:00Z"};
}

OptionSpec follow() {
    return {.letter = 'f',
            .name = "follow",
            .value = flag(),
            .help = "Keep printing new entries until Ctrl-C"};
}

OptionSpec level() {
    return {.name = "level",
            .value = choice("LEVEL", {"TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"}),
            .help = "Show only this level and above"};
}

OptionSpec dry_run() {
    return {
        .name = "dry-run", .value = flag(), .help = "Show what would change, and change nothing"};
}

OptionSpec risk_option(Risk risk, std::string_view help) {
    return {.name = row_of(risk).flag, .value = flag(), .help = help};
}

ArgumentSpec any_nodes() {
    return {.value = value(ValueKind::node, "NODE"),
            .help = "A node name, such as kafka-0 or controller-1",
            .required = false,
            .many = true};
}

OptionSpec restart_command() {
    return {.name = "restart-command",
            .value = value(ValueKind::text, "COMMAND"),
            .help =
                "For an attached cluster, the command that restarts the node with {host}, {port}, "
                "{id} and {role}; it is stored for later rolls"};
}

namespace {

std::vector<OptionSpec> operation_options(const OperationSpec& operation) {
    std::vector<OptionSpec> options;
    if (operation.restarts) {
        options.push_back(
            risk_option(Risk::unavailable,
                        operation.unavailable_help.empty()
                            ? "Also restart brokers with partitions that can never spare a replica"
                            : operation.unavailable_help));
    }
    if (operation.starts) {
        options.push_back({.name = "reason",
                           .value = value(ValueKind::text, "TEXT"),
                           .help = "A reason to record with the change and in the events"});
    }
    if (operation.plans) {
        options.push_back(dry_run());
    }
    const bool waits = operation.waits != Waits::on_request;
    options.push_back({.name = "wait",
                       .value = flag(),
                       .help = waits ? "Wait for the result (this is the default)"
                                     : "Show the progress and wait until the operation finishes"});
    options.push_back(
        {.name = "no-wait",
         .value = flag(),
         .help = operation.waits == Waits::always
                     ? "Is refused, because this command must see the work through"
                     : "Exit with 0 as soon as the request is accepted, while the work continues"});
    options.push_back(
        timeout(operation.timeout, operation.timeout_help.empty()
                                       ? "Wait at most this long, then exit with 5 while the work "
                                         "continues; implies --wait (default: no limit)"
                                       : operation.timeout_help));
    return options;
}

}  // namespace

CommandSpec with_consents(CommandSpec command, std::vector<Risk> risks) {
    command.confirms = "Confirm a step that cannot be undone; it accepts no loss of records";
    command.risks = std::move(risks);
    return command;
}

void add_shared_options(CommandSpec& command) {
    auto shared =
        command.operation ? operation_options(*command.operation) : std::vector<OptionSpec>();
    for (const auto risk : command.risks) {
        if (std::ranges::count(shared, row_of(risk).flag, &OptionSpec::name) == 0) {
            shared.push_back(risk_option(risk, row_of(risk).help));
        }
    }
    if (!command.confirms.empty()) {
        shared.push_back({.letter = 'y', .name = "yes", .value = flag(), .help = command.confirms});
    }
    auto& options = command.options;
    options.insert(std::ranges::find(options, 'o', &OptionSpec::letter), shared.begin(),
                   shared.end());
}

}  // namespace ballast::cli
