#include "coordinator/cli/topics/alteration.hpp"

#include <fmt/format.h>

#include "common/base/display_width.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/cli/topics/topic_output.hpp"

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
    if (for_people) {
        terminal.write(render_change(*change, read.output()));
    }
    print_each_warning(terminal, (*change)["warnings"]);
    for (const auto& loss : (*change)["losses"]) {
        print_warning(terminal, "this may lose records: " + loss.asString());
    }
    if (!read.flag("dry-run") && !(*change)["summary"].empty()) {
        const auto harm = harm_to_confirm(*change);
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
    terminal.write(for_people ? fmt::format("{} {} {}\n", noun, printable(name),
                                            (*change)["summary"].empty()    ? "is unchanged"
                                            : (*change)["altered"].asBool() ? "altered"
                                                                            : "would be altered")
                              : render_change(*change, read.output()));
    return kExitDone;
}

}  // namespace ballast::cli
