// Shows a preview in a terminal. No command prints a part of one by itself.
#pragma once

#include <json/forwards.h>

#include <string>
#include <string_view>

#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::cli {

// All parts as one text, for the commands whose result is a plan.
std::string preview_page(const Preview& preview, const Terminal& terminal);
// Prints what the change does, with warnings and losses on standard error unless `is_one_page`. A
// dry run also gets what the change needs. Refusals are left to check_not_refused().
void print_preview(const Preview& preview, bool is_dry_run, bool is_one_page, Terminal& terminal);

// Errors: refused, with all refusals that no flag lifts.
Result<void> check_not_refused(const Preview& preview);

// Prints the preview, makes it the command's result, and returns the exit code.
int report_dry_run(const Result<Preview>& preview, Terminal& terminal);
// The same for the answer of a route that has a preview.
int report_dry_run(const Result<Json::Value>& answer, Terminal& terminal);

}  // namespace ballast::cli
