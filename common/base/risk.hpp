// The harms that a change can cause, and the names by which a user accepts each of them. This is
// the only such table: the options of the CLI, the members of the API, the codes of the chart and
// the manual all come from it.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <utility>

namespace ballast {

enum class Risk : std::uint8_t {
    loss,
    less_security,
    unavailable,
    client_errors,
    lockout,
    irreversible,
    none
};

struct RiskRow {
    Risk risk;
    const char* flag;    // of the CLI, without its dashes
    const char* member;  // of a request
    const char* chart;   // It begins a code in `confirmChange`.
    const char* code;    // An operation is refused with it.
    const char* harm;    // It follows "this change".
    const char* help;
    bool is_asked = false;  // A prompt can take the place of the flag.
    bool excludes_sessions = false;
};

inline constexpr auto kRisks = std::to_array<RiskRow>({
    {.risk = Risk::loss,
     .flag = "accept-loss",
     .member = "accept_loss",
     .chart = "loss",
     .code = "MAY_LOSE_RECORDS",
     .harm = "can cause records to be lost",
     .help = "Accept that records may be lost",
     .is_asked = true},
    {.risk = Risk::less_security,
     .flag = "allow-less-security",
     .member = "accept_less_security",
     .chart = "less-security",
     .code = "LESS_SECURITY",
     .harm = "weakens security",
     .help = "Allow changes that weaken security, such as removing authentication",
     .excludes_sessions = true},
    {.risk = Risk::unavailable,
     .flag = "allow-unavailable",
     .member = "allow_unavailable",
     .chart = "unavailable",
     .code = "BLOCKS_WRITES",
     .harm = "makes partitions unavailable",
     .help = "Allow a min.insync.replicas above the replicas in sync",
     .excludes_sessions = true},
    {.risk = Risk::client_errors,
     .flag = "allow-client-errors",
     .member = "allow_client_errors",
     .chart = "client-errors",
     .code = "CLIENT_ERRORS",
     .harm = "makes clients fail",
     .help = "Accept that the clients which the preview names fail"},
    {.risk = Risk::lockout,
     .flag = "allow-lockout",
     .member = "allow_lockout",
     .chart = "lockout",
     .code = "LOCKS_CLIENTS_OUT",
     .harm = "locks clients out",
     .help = "Accept that the clients which the preview names lose their access"},
    {.risk = Risk::irreversible,
     .flag = "yes",
     .member = "accept_irreversible",
     .chart = "irreversible",
     .code = "IRREVERSIBLE",
     .harm = "cannot be undone",
     .help = "Do not ask for confirmation",
     .is_asked = true},
});

constexpr const RiskRow& row_of(Risk risk) {
    return kRisks.at(std::to_underlying(risk));
}

constexpr Risk risk_of_member(std::string_view member) {
    for (const auto& row : kRisks) {
        if (member == row.member) {
            return row.risk;
        }
    }
    return Risk::none;
}

}  // namespace ballast
