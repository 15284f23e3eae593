#include "coordinator/cli/up/coordinator_word.hpp"

#include <fmt/format.h>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/cli/up/first_verdict.hpp"
#include "coordinator/host/client/suggestion.hpp"
#include "coordinator/state/declarations_file.hpp"

namespace ballast::cli {

Result<void> hear_coordinator(ClusterStart& start, const UpOptions& options, SteadyTime deadline,
                              Terminal& terminal, const std::function<bool()>& broken_off) {
    constexpr std::chrono::seconds kFirstVerdict{10};
    const SystemClock clock;
    const auto since = clock.steady();
    const bool has_declarations = read_file(start.folder().root / kDeclarationsFile).has_value();
    const bool owes_declarations = has_declarations && !options.file.empty();
    const auto answers = start.await_coordinator();
    const auto coordinator =
        answers ? find_coordinator(start.folder()) : std::unexpected(answers.error());
    if (!coordinator) {
        const auto problem = fmt::format("the coordinator is not responding: {}; see {}",
                                         coordinator.error().message,
                                         start.folder().coordinator().agent_log().string());
        return fail(ErrorKind::unreachable,
                    (owes_declarations ? "the declarations are not applied: " : "") + problem);
    }
    auto declared = has_declarations ? await_declarations(*coordinator, clock, deadline, broken_off)
                                     : Result<void>();
    const auto verdict =
        await_verdict(*coordinator, clock,
                      (has_declarations ? clock.steady() : since) + kFirstVerdict, broken_off);
    const bool is_well = verdict == "OK";
    terminal.result()["health"] = verdict;
    terminal.write(progress_line(terminal, "health", is_well ? Colour::green : Colour::yellow,
                                 verdict,
                                 is_well ? seconds_text(clock.steady() - since)
                                         : fmt::format("run `ballast health{}` for details",
                                                       name_option(start.name()))) +
                   "\n");
    if (!declared && !owes_declarations) {
        print_warning(terminal, declared.error().message);
        return {};
    }
    return declared;
}

}  // namespace ballast::cli
