// What `ballast canary run` prints.
#pragma once

#include <string>

#include "common/judge/judge.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// The report as a table with its verdict, or as JSON or YAML. `before` and `during` are compared
// where there was a time before.
std::string render_report(const judge::Report& report, OutputFormat format,
                          const Terminal& terminal);

// "14400 acknowledged, 0 failed; last 10 s: p99 6 ms, longest 22 ms"
std::string progress_line(const judge::Progress& progress);

}  // namespace ballast::cli
