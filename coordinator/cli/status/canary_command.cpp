#include <fmt/format.h>

#include "common/base/units.hpp"
#include "common/judge/judge.hpp"
#include "coordinator/cli/client/broker_access.hpp"
#include "coordinator/cli/client/cluster_status.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/status/canary_page.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::milliseconds kLook{250};

// Where people see how it goes: the answer alone is on standard output when a program reads it.
class CanaryProgress {
  public:
    CanaryProgress(Terminal& terminal, OutputFormat format)
        : terminal_(terminal), area_(terminal), live_(format == OutputFormat::text) {}

    void say(const std::string& line) {
        live_ ? area_.print_above(line) : terminal_.write_error(line + "\n");
    }
    void show(const judge::Progress& progress, std::chrono::milliseconds time) {
        if (live_ && terminal_.is_tty()) {
            area_.show(
                {{.text = fmt::format("  {}  {}", format_duration(time), progress_line(progress)),
                  .detail = {}}});
        }
    }
    void end() {
        if (live_) {
            area_.clear();
        }
    }

  private:
    Terminal& terminal_;
    LiveArea area_;
    bool live_;
};

// Returns when `limit` has passed (none: never) or at Ctrl-C, which makes it true.
bool watch(const judge::Judge& judge, std::optional<std::chrono::milliseconds> limit,
           InterruptWait& interrupts, CanaryProgress& progress) {
    const SystemClock clock;
    const auto began = clock.steady();
    while (true) {
        const auto passed = std::chrono::floor<std::chrono::milliseconds>(clock.steady() - began);
        if (limit && passed >= *limit) {
            return false;
        }
        progress.show(judge.progress(), passed);
        if (interrupts.wait(limit ? std::min(*limit - passed, kLook) : kLook)) {
            return true;
        }
    }
}

Result<judge::Report> measure(const CanaryRunOptions& options, const BrokerAccess& access,
                              CanaryProgress& progress) {
    InterruptWait interrupts;
    const SystemClock clock;
    TRY(const auto judge,
        judge::Judge::start(clock,
                            {.bootstrap = access.bootstrap,
                             .topic = options.topic,
                             .records_per_second = options.rate,
                             .client = access.settings},
                            [&](std::chrono::milliseconds time) { return interrupts.wait(time); }));
    progress.say(fmt::format("producing {} records a second to {} partitions of {}", options.rate,
                             judge->watched_partitions().size(), options.topic));
    bool ended = false;
    if (options.before.count() > 0) {
        ended = watch(*judge, options.before, interrupts, progress);
        if (!ended) {
            judge->disturb();
            progress.say("the baseline is complete; everything from now on counts as DURING");
        }
    }
    if (!ended) {
        watch(*judge, options.time, interrupts, progress);
    }
    progress.say("reading back the acknowledged records");
    InterruptWait impatience;
    return judge->finish([&](std::chrono::milliseconds time) { return impatience.wait(time); });
}

}  // namespace

int run_canary(const CanaryRunOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto folder = find_cluster(choice.name, choice.dir);
    const auto nodes = folder ? read_nodes(*folder) : std::unexpected(folder.error());
    const auto access = nodes ? broker_access(*folder, *nodes) : std::unexpected(nodes.error());
    if (!access) {
        return report_error(terminal, access.error());
    }
    CanaryProgress progress(terminal, options.output);
    const auto report = measure(options, *access, progress);
    progress.end();
    if (!report) {
        return report_error(terminal, report.error());
    }
    terminal.write(render_report(*report, options.output, terminal));
    return !report->clean() ? kExitNo : report->whole() ? kExitDone : kExitUnreachable;
}

}  // namespace ballast::cli
