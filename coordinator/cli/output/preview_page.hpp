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
// The same for the member `preview` of an answer.
std::string answer_preview_page(const Json::Value& answer, const Terminal& terminal);

// Prints what the change does, with warnings and losses on standard error. A dry run also gets
// what the change needs. Refusals are left to the request, or to report_dry_run().
void print_preview(const Preview& preview, bool is_dry_run, OutputFormat format,
                   Terminal& terminal);

// For a command that has the flag for this member.
void drop_lifted_refusals(Preview& preview, std::string_view option);

// Whether it has a refusal that no flag lifts.
bool is_refused(const Preview& preview);
// Reports those as the command's error, and returns the exit code.
int report_refusal(const Preview& preview, Terminal& terminal);

// Prints all of it, makes it the command's result, and returns the exit code.
int report_dry_run(const Preview& preview, Terminal& terminal);
// The same for the answer of a route that has only a preview, or for its error.
int report_dry_run(const Result<Json::Value>& answer, Terminal& terminal);

}  // namespace ballast::cli
