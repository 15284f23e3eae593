// What the command table is put together from.
#pragma once

#include "coordinator/cli/frame/command_table.hpp"

namespace ballast::cli {

constexpr std::int64_t kMaxBrokers = 1000;  // as the document's
constexpr std::int64_t kMaxRevision = 1'000'000;
constexpr std::string_view kNoCoordinator =
    "the coordinator is unreachable, or the cluster state is unknown";

constexpr std::string_view kDoNotAsk = "Do not ask for confirmation";

ValueSpec flag();
ValueSpec value(ValueKind kind, std::string_view placeholder);
ValueSpec choice(std::string_view placeholder, std::vector<std::string_view> choices);
ValueSpec integer(std::string_view placeholder, std::int64_t smallest, std::int64_t largest);
// A number, or the word in its place.
ValueSpec integer_or(std::string_view placeholder, std::int64_t smallest, std::int64_t largest,
                     std::string_view word);
// From so many seconds to so many.
ValueSpec duration(std::string_view placeholder, std::int64_t smallest, std::int64_t largest);
ValueSpec odd_integer(std::string_view placeholder, std::int64_t smallest, std::int64_t largest);

// Options that several commands have.
OptionSpec output(std::vector<std::string_view> formats);
// `-o` of a command that prints prose: with JSON or YAML, see Terminal::collect_result().
OptionSpec result_output(std::string_view name = "output");
OptionSpec timeout(std::string_view fallback, std::string_view help);
OptionSpec since();
OptionSpec follow();
OptionSpec level();
ArgumentSpec any_nodes();
OptionSpec dry_run();
OptionSpec risk_option(Risk risk, std::string_view help);
OptionSpec restart_command();

// Adds the options that follow from CommandSpec::operation and CommandSpec::confirms.
void add_shared_options(CommandSpec& command);

// Gives a command that changes the cluster configuration --yes, and the flags of these risks.
CommandSpec with_consents(CommandSpec command,
                          std::vector<Risk> risks = {Risk::loss, Risk::less_security,
                                                     Risk::client_errors, Risk::lockout});

}  // namespace ballast::cli
