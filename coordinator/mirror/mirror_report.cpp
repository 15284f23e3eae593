#include "coordinator/mirror/mirror_report.hpp"

#include <fmt/format.h>
#include <prometheus/metric_family.h>
#include <prometheus/text_serializer.h>

#include <algorithm>
#include <array>
#include <span>

#include "common/base/display_width.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"

namespace ballast::mirror {
namespace {

struct ProblemKind {
    std::string_view code;
    std::string_view next_step;  // NAME stands for the mirror.
};

constexpr std::array<ProblemKind, 14> kProblemKinds{{
    {kMirrorStopped, "start `ballast mirror run NAME`, or repeat a switch that was interrupted"},
    {kMirrorStalled, "remove the cause, and restart `ballast mirror run NAME`"},
    {kLagUnknown, "check both clusters, and the log of `ballast mirror run NAME`"},
    {kTopicRecreated,
     "the copy may have the only remaining records. To keep it, repeat `ballast mirror create "
     "NAME` without it in --topics; to copy the new topic instead, delete the copy first"},
    {kRecordsLost,
     "`ballast mirror cutover NAME` now needs --accept-loss-in TOPIC for each of these topics"},
    {kCopyIncomplete,
     "the source may still have the missing records. To copy them, delete the topic on this "
     "cluster, which also deletes what only the copy has, and repeat `ballast mirror create NAME`. "
     "To give them up, cut over with --accept-loss-in TOPIC"},
    {kKeysUncertain,
     "keep the copy. Once the source is at rest, `ballast mirror cutover NAME` compares the keys, "
     "which may need a higher --scan-limit. To go without that, pass --accept-loss-in TOPIC"},
    {kRetentionShorter,
     "raise the retention on this cluster with `ballast topic alter TOPIC --config KEY=VALUE`, or "
     "cut over with --accept-loss-in TOPIC"},
    {kNotCopied, "repeat `ballast mirror create NAME`, with the source's --command-config"},
    {kPositionsOld, "check that the source's login may describe the groups"},
    {kLateWrites, "move the remaining producers to this cluster, and recover those records"},
    {kUnreplicated,
     "bring the source's replicas back in sync, and the mirror copies these records. To give them "
     "up, cut over with --accept-loss-in TOPIC"},
    {kMirrorPaused,
     "add disks or brokers and rebalance, or delete records; the copy then resumes by itself. To "
     "copy anyway, pass --ignore-free-space to `ballast mirror run NAME`, or set ignoreFreeSpace "
     "for the mirror in Helm's values"},
    {kSpaceUnknown,
     "let the mirror's user DESCRIBE the cluster: repeat `ballast mirror create NAME` with --user "
     "and the source's --command-config"},
}};

constexpr std::array<ProblemKind, 3> kSwitchProblemKinds{{
    {kShareGroup,
     "if the group is not to move, repeat `ballast mirror create NAME` without it in --groups. To "
     "give its unread records up, cut over with --accept-loss-in TOPIC"},
    {kLeftBehind,
     "let the group finish these records on the source, or repeat `ballast mirror create NAME` "
     "with the topic in --topics. To give them up, cut over with --accept-loss-in TOPIC"},
    {kPositionExpired,
     "let the group catch up on the source. If it is no longer used, repeat `ballast mirror create "
     "NAME` without it in --groups. To give the records up, cut over with --accept-loss-in TOPIC"},
}};

void add_gauge(prometheus::MetricFamily& family,
               std::vector<prometheus::ClientMetric::Label> labels, std::int64_t value) {
    auto& series = family.metric.emplace_back();
    series.label = std::move(labels);
    series.gauge.value = static_cast<double>(value);
}

}  // namespace

bool is_recent(Millis time, Millis now) {
    constexpr Millis kRecent = 60'000;
    return time > 0 && std::abs(now - time) <= kRecent;
}

void add_problem(std::vector<Problem>& problems, const char* code, std::string_view text,
                 const std::vector<std::string>& subjects) {
    constexpr std::size_t kNamed = 10;
    if (const auto named = std::min(subjects.size(), kNamed); named > 0) {
        const auto more = subjects.size() - named;
        problems.push_back(
            {code, fmt::format("{}: {}{}", text, join({subjects.data(), named}, ", "),
                               more == 0 ? "" : fmt::format(" and {} more", more))});
    }
}

void add_problems(std::vector<Problem>& problems, const TopicProblems& found) {
    std::map<std::string_view, std::vector<std::string>> subjects;
    for (const auto& problem : found) {
        subjects[problem.text].push_back(problem.subject);
    }
    for (const auto& problem : found) {
        add_problem(problems, problem.code, problem.text,
                    std::exchange(subjects[problem.text], {}));
    }
}

MirrorReport report_on(const MirrorState& state, Millis now) {
    const auto& reading = state.reading;
    const bool runs = reading.is_running && is_recent(reading.written, now);
    MirrorReport report{.name = state.name,
                        .phase = state.phase,
                        .reading = reading,
                        .is_lag_known = runs && is_recent(reading.measured, now)};
    auto& problems = report.problems;
    if (has_switched(state.phase)) {
        report.summary = "nothing is copied any more";
        std::ranges::copy_if(reading.problems, std::back_inserter(problems),
                             [](const Problem& problem) { return problem.code == kLateWrites; });
        return report;
    }
    const auto lag = fmt::format("at most {} and {} s behind", counted(reading.records, "record"),
                                 reading.seconds);
    report.summary =
        report.is_lag_known ? fmt::format("{} (measured {} s ago)", lag,
                                          std::max<Millis>(now - reading.measured, 0) / 1000)
        : reading.measured == 0
            ? "the lag is unknown"
            : fmt::format("the lag is unknown; at {} it was {}", time_text(reading.measured), lag);
    if (state.phase != Phase::copying) {
        problems.push_back({kMirrorStopped, "a cutover or failover has not finished"});
    } else if (!runs) {
        problems.push_back({kMirrorStopped, reading.written == 0 ? "it has never run"
                                                                 : "it has not run since " +
                                                                       time_text(reading.written)});
    } else if (!report.is_lag_known) {
        problems.push_back({kLagUnknown, printable(reading.failure)});
    }
    for (const auto& problem : reading.problems) {
        if (runs || (problem.code != kMirrorStalled && problem.code != kMirrorPaused &&
                     problem.code != kSpaceUnknown)) {
            problems.push_back({printable(problem.code), printable(problem.message)});
        }
    }
    return report;
}

MirrorReport unreadable_report(const std::string& name, const Error& error) {
    return {.name = name,
            .summary = "the lag is unknown",
            .problems = {{kLagUnknown, printable(error.message)}}};
}

std::string next_step_for(const Problem& problem, const std::string& name) {
    std::string step;
    for (const auto kinds : {std::span<const ProblemKind>(kProblemKinds),
                             std::span<const ProblemKind>(kSwitchProblemKinds)}) {
        const auto kind = std::ranges::find(kinds, problem.code, &ProblemKind::code);
        step += kind == kinds.end() ? "" : kind->next_step;
    }
    const auto at = step.find("NAME");
    return at == std::string::npos ? step : step.replace(at, 4, name);
}

Result<std::vector<std::string>> failover_consequences(const MirrorState& state, Millis now) {
    const auto& reading = state.reading;
    if (state.phase == Phase::cut_over) {
        return fail(ErrorKind::refused, "this mirror has already been cut over");
    }
    // A source that answers, but cannot be measured, cannot be cut over either.
    if (state.phase == Phase::copying && reading.is_running && reading.reaches_source &&
        is_recent(reading.measured, now)) {
        return fail(
            ErrorKind::refused,
            fmt::format("the mirror still reached the source at {}; `ballast mirror cutover "
                        "{}` loses nothing. If the source has just failed, try again in "
                        "a minute",
                        time_text(reading.measured), state.name),
            "SOURCE_REACHABLE");
    }
    std::vector<std::string> lines{
        reading.measured == 0
            ? "lost: possibly everything, because the lag was never measured"
            : fmt::format("lost: at most {}, and everything that was written after {}",
                          counted(reading.records, "record"), time_text(reading.measured)),
        reading.translated == 0
            ? "no group has a position, so each starts as its auto.offset.reset says"
            : fmt::format(
                  "repeated: at least what {} read after {}; a newer group gets no position",
                  counted(state.groups.size(), "group"), time_text(reading.translated))};
    for (const auto& problem : report_on(state, now).problems) {
        if (problem.code == kRecordsLost || problem.code == kNotCopied ||
            problem.code == kTopicRecreated || problem.code == kCopyIncomplete ||
            problem.code == kKeysUncertain || problem.code == kRetentionShorter) {
            lines.push_back("also lost: " + problem.message);
        }
    }
    return lines;
}

std::string mirror_metrics(const std::vector<MirrorReport>& reports) {
    constexpr auto kGauge = prometheus::MetricType::Gauge;
    std::vector<prometheus::MetricFamily> families{
        {"ballast_mirror_lag_records",
         "Upper bound for the records that a mirror has not copied",
         kGauge,
         {}},
        {"ballast_mirror_lag_seconds",
         "Age of the oldest record that a mirror has not copied",
         kGauge,
         {}},
        {"ballast_mirror_problem", "1 while a mirror has the problem with this code", kGauge, {}}};
    for (const auto& report : reports) {
        if (report.is_lag_known && !has_switched(report.phase)) {
            add_gauge(families[0], {{"mirror", report.name}}, report.reading.records);
            add_gauge(families[1], {{"mirror", report.name}}, report.reading.seconds);
        }
        for (const auto& kind : kProblemKinds) {
            add_gauge(families[2], {{"mirror", report.name}, {"code", std::string(kind.code)}},
                      std::ranges::count(report.problems, kind.code, &Problem::code) > 0 ? 1 : 0);
        }
    }
    return reports.empty() ? "" : prometheus::TextSerializer().Serialize(families);
}

}  // namespace ballast::mirror
