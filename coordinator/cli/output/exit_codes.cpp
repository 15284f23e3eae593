#include "coordinator/cli/output/exit_codes.hpp"

#include <fmt/format.h>

#include "common/base/advice.hpp"
#include "coordinator/host/client/document_file.hpp"

namespace ballast::cli {

int exit_code_of(const Error& error) {
    if (error.code == kInvalidDocument) {
        return kExitNo;
    }
    if (error.code == kNotKnown) {
        return kExitUnreachable;
    }
    switch (error.kind) {
        case ErrorKind::invalid:
            return kExitUsage;
        case ErrorKind::refused:
            return kExitRefused;
        case ErrorKind::unreachable:
            return kExitUnreachable;
        case ErrorKind::timed_out:
            return kExitTimedOut;
        case ErrorKind::not_found:
        case ErrorKind::io:
        case ErrorKind::internal:
            return kExitNo;
    }
    return kExitNo;
}

void print_problem(Terminal& terminal, std::string_view message) {
    terminal.failure() = {.message = std::string(message)};
    terminal.write_error(
        fmt::format("{} {}\n", terminal.paint_error(Colour::red, "error:"), message));
}

void print_warning(Terminal& terminal, std::string_view message) {
    terminal.write_error(
        fmt::format("{} {}\n", terminal.paint_error(Colour::yellow, "warning:"), message));
}

int print_error(Terminal& terminal, const Error& error) {
    print_problem(terminal, message_with_flags(error));
    terminal.failure().code = error.code;
    return exit_code_of(error);
}

}  // namespace ballast::cli
