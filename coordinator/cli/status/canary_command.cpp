#include <fmt/format.h>

#include "common/base/plural.hpp"
#include "common/base/units.hpp"
#include "common/judge/judge.hpp"
#include "coordinator/cli/client/broker_access.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/cluster_status.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/status/canary_page.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"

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

Result<judge::Report> measure(const Reader& read, const BrokerAccess& access,
                              CanaryProgress& progress) {
    const auto topic = read.text("topic").value_or("");
    const int rate = read.integer("rate").value_or(0);
    const auto before = read.duration("before");
    InterruptWait interrupts;
    const SystemClock clock;
    TRY(const auto judge,
        judge::Judge::start(clock,
                            {.bootstrap = access.bootstrap,
                             .topic = topic,
                             .records_per_second = rate,
                             .client = access.settings},
                            [&](std::chrono::milliseconds time) { return interrupts.wait(time); }));
    progress.say(fmt::format("producing {} records a second to {} of {}", rate,
                             counted(judge->watched_partitions().size(), "partition"), topic));
    bool ended = false;
    if (before.count() > 0) {
        ended = watch(*judge, before, interrupts, progress);
        if (!ended) {
            judge->disturb();
            progress.say("the baseline is complete; everything from now on counts as DURING");
        }
    }
    if (!ended) {
        watch(*judge, read.text("for") ? std::optional(read.duration("for")) : std::nullopt,
              interrupts, progress);
    }
    progress.say("reading back the acknowledged records");
    InterruptWait impatience;
    return judge->finish([&](std::chrono::milliseconds time) { return impatience.wait(time); });
}

Result<int> run_canary(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto cluster, find_nodes_for_client(choice));
    TRY(const auto access, broker_access(choice, cluster));
    CanaryProgress progress(terminal, read.output());
    const auto report = measure(read, access, progress);
    progress.end();
    TRY_VOID(report);
    terminal.write(render_report(*report, read.output(), terminal));
    return !report->clean() ? kExitNo : report->whole() ? kExitDone : kExitUnreachable;
}

CommandSpec canary_run_spec() {
    return {
        .path = "canary run",
        .run = run_canary,
        .summary = "Measure client errors, data loss and latency",
        .text =
            "Produces to the topic at a fixed rate, regardless of how the cluster responds. Each "
            "monitored partition has one idempotent producer with acks=all. Latency is measured "
            "from the time when a record was due to be sent. Two consumers read during the run, "
            "and all records are read back at the end.\nThe command does not create the topic and "
            "leaves its records in it, so use a dedicated topic. With --before, it first measures "
            "a baseline; leave the cluster alone until it reports that the baseline is complete. "
            "Ctrl-C stops producing, and a second Ctrl-C also stops the final read.\nAn additional "
            "producer uses a delivery timeout of 5 s instead of 30 s. Records that it cannot "
            "deliver also count as failures.",
        .options =
            {{.name = "topic",
              .value = value(ValueKind::topic, "TOPIC"),
              .help = "The topic to produce to",
              .required = true},
             {.name = "rate",
              .value = integer("N", 20, 10'000),
              .fallback = "200",
              .help =
                  "Records per second; one partition is monitored for every 20 records per second"},
             {.name = "for",
              .value = value(ValueKind::duration, "DURATION"),
              .help = "How long to run (default: until Ctrl-C)"},
             {.name = "before",
              .value = value(ValueKind::duration, "DURATION"),
              .help = "Measure a baseline for this long first"},
             output({"text", "json", "yaml"})},
        .examples = {{"ballast topic create canary --partitions 12", "Create a dedicated topic"},
                     {"ballast canary run --topic canary --before 30s --for 5m",
                      "Measure a baseline, then the impact of your change"}},
        .exit_codes = {
            {0, "no request failed and no record was lost"},
            {1, "a request failed, a record was lost, or there is no such topic"},
            {3, "no broker answered, or part of the result could not be verified"},
            {5, "the cluster accepted no records within a minute, or the run was interrupted"}}};
}

}  // namespace

std::vector<CommandSpec> canary_rows() {
    return {canary_run_spec()};
}

}  // namespace ballast::cli
