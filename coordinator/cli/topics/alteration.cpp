#include "coordinator/cli/topics/alteration.hpp"

#include <fmt/format.h>

#include "common/base/display_width.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/cli/topics/topic_output.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::cli {

int run_alteration(const Reader& read, const ClusterChoice& choice, Terminal& terminal,
                   std::string_view noun, AdminCall call) {
    constexpr std::string_view kPlan = "/plan";
    const auto& name = read.argument();
    auto change = call_admin(choice, call);
    if (!change) {
        return report_error(terminal, change.error());
    }
    const bool for_people = read.output() == OutputFormat::text;
    const auto preview = preview_from_json((*change)["preview"]);
    print_preview(preview, read.flag("dry-run"), read.output(), terminal);
    if (!read.flag("dry-run") && !preview.changes_nothing) {
        const auto& harm = preview.confirmation;
        if (!harm.empty() && !read.flag("yes") && !terminal.confirm(harm, name)) {
            return report_error(
                terminal, {ErrorKind::refused, "not confirmed: nothing was altered", {}},
                fmt::format("type the {}'s name at the prompt, or pass --yes", noun));
        }
        call.path.erase(call.path.find(kPlan), kPlan.size());
        const auto plan = *change;
        accept_losses(call.body, plan, read.flag("yes"));
        change = call_admin(choice, call);
        if (!change) {
            return report_error(terminal, change.error());
        }
        print_new_warnings(terminal, plan, *change);
    }
    if (!for_people) {
        terminal.write(render_change(*change, read.output()));
    } else if (!preview.changes_nothing) {
        terminal.write(fmt::format("{} {} {}\n", noun, printable(name),
                                   (*change)["altered"].asBool() ? "altered"
                                   : read.flag("dry-run")        ? "would be altered"
                                                                 : "is unchanged"));
    }
    return kExitDone;
}

}  // namespace ballast::cli
