#include "coordinator/cli/output/preview_page.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <vector>

#include <set>
#include "common/base/advice.hpp"
#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

// A line feed in a text, which may be a user's, cannot begin what looks like another part.
std::string labeled_line(std::string_view label, std::string_view text) {
    const auto lines = to_vector(split(text, '\n'), [](auto line) { return printable(line); });
    return fmt::format("{}{}\n", label, join(lines, "\n  "));
}

std::string labeled_lines(std::string_view label, const std::vector<std::string>& texts) {
    std::string out;
    for (const auto& text : texts) {
        out += labeled_line(label, text);
    }
    return out;
}

std::string preview_description(const Preview& preview, const Terminal& terminal) {
    auto out = preview.object.empty() || preview.changes_nothing
                   ? ""
                   : labeled_line("preview for ", preview.object);
    out += labeled_lines("", preview.summary);
    for (const auto& [columns, rows] : preview.tables) {
        Table table(to_vector(columns, [](const auto& title) { return Column{to_upper(title)}; }));
        for (const auto& row : rows) {
            table.add(to_vector(row, [](const auto& text) { return Cell{text}; }));
        }
        out += table.render(terminal);
    }
    for (std::size_t i = 0; i < preview.steps.size(); ++i) {
        out += labeled_line(fmt::format("  {}. ", i + 1), preview.steps[i]);
    }
    if (!preview.restarts.empty()) {
        out += labeled_line("nodes that restart: ", join(preview.restarts, ", "));
    }
    return out + labeled_lines("note: ", preview.notes);
}

std::string preview_harms(const Preview& preview) {
    return labeled_lines("warning: ", preview.warnings) +
           labeled_lines("warning: this may lose records: ", preview.losses);
}

std::string objection_text(const Objection& objection) {
    return objection.code.empty() || objection.code == "REFUSED"
               ? objection.message
               : fmt::format("{} ({})", objection.message, objection.code);
}

// Few commands can replace another operation, and those that were told to drop that refusal.
bool is_final_refusal(const Objection& objection) {
    return objection.option.empty() || objection.option == "supersede";
}

std::string preview_conditions(const Preview& preview) {
    std::set<std::string> flags;
    for (const auto& effect : *preview.effects) {
        if (std::ranges::count(preview.accepts, *effect.risk) > 0) {
            flags.insert(
                flag_for(*effect.intended ? row_of(Risk::irreversible).member : *effect.risk));
        }
    }
    auto out = preview.confirmation.empty()
                   ? ""
                   : labeled_line("needs a confirmation: ",
                                  preview.confirmation +
                                      (flags.empty() ? ""
                                                     : fmt::format(" Without a terminal, add {}.",
                                                                   fmt::join(flags, " and "))));
    for (const auto& objection : preview.refusals) {
        if (!is_final_refusal(objection)) {
            out += labeled_line(fmt::format("needs {}: ", flag_for(objection.option)),
                                objection_text(objection));
        }
    }
    return out;
}

std::vector<Objection> final_refusals(const Preview& preview) {
    auto refusals = preview.refusals;
    std::erase_if(refusals,
                  [](const Objection& objection) { return !is_final_refusal(objection); });
    return refusals;
}

}  // namespace

std::string preview_page(const Preview& preview, const Terminal& terminal) {
    return preview_description(preview, terminal) + preview_harms(preview) +
           preview_conditions(preview) +
           labeled_lines(terminal.paint(Colour::red, "refused:") + " ",
                         to_vector(final_refusals(preview), objection_text));
}

void print_preview(const Preview& preview, bool is_dry_run, bool is_one_page, Terminal& terminal) {
    const auto harms = preview_harms(preview) + (is_dry_run ? preview_conditions(preview) : "");
    // With JSON, a description is of use only to a person who may be asked next.
    if (!is_structured(terminal.format()) || is_one_page || (terminal.can_ask() && !is_dry_run)) {
        terminal.write(terminal.suggested(preview_description(preview, terminal) +
                                          (is_one_page ? harms : "")));
    }
    terminal.write_error(is_one_page ? "" : harms);
}

Result<void> check_not_refused(const Preview& preview) {
    const auto refusals = final_refusals(preview);
    return refusals.empty()
               ? Result<void>()
               : fail(ErrorKind::refused, join(to_vector(refusals, objection_text), "\n  "),
                      refusals.front().code);
}

int report_dry_run(const Result<Preview>& preview, Terminal& terminal) {
    if (!preview) {
        return report_error(terminal, preview.error());
    }
    terminal.collect_result();
    terminal.result()["dry_run"] = true;
    terminal.result()["preview"] = api::write(*preview);
    print_preview(*preview, true, false, terminal);
    const auto checked = check_not_refused(*preview);
    return checked ? kExitDone : report_refused(checked.error(), terminal);
}

int report_dry_run(const Result<Json::Value>& answer, Terminal& terminal) {
    const auto plan = api::read<api::PreviewAnswer>(answer);
    return report_dry_run(plan ? Result<Preview>(plan->preview) : std::unexpected(plan.error()),
                          terminal);
}

}  // namespace ballast::cli
