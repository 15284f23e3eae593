#include "agent/symptoms/cpu_shortage.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/files.hpp"
#include "common/base/text.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds kCpuWindow{60};
constexpr std::chrono::seconds kLeastCpuWindow{20};
// A JVM that starts or catches up uses all that its limit allows, and no client notices.
constexpr double kNoticeableShare = 0.25;
constexpr double kHarmfulWithSymptoms = 0.5;
constexpr double kHarmfulAlone = 0.9;

std::string cgroup_text(const fs::path& file) {
    return read_file(file, 4096).value_or("");
}

// The number that follows `key` in the line that begins with `line`.
std::optional<std::int64_t> number_after(std::string_view text, std::string_view line,
                                         std::string_view key) {
    for (const auto one : split(text, '\n')) {
        if (const auto at = one.find(key); one.starts_with(line) && at != std::string_view::npos) {
            return parse_integer(trim(one.substr(at + key.size())));
        }
    }
    return std::nullopt;
}

std::optional<CpuReading::Limit> read_cpu_limit(const fs::path& group, bool is_unified) {
    const auto text = is_unified ? cgroup_text(group / "cpu.max")
                                 : std::string(trim(cgroup_text(group / "cpu.cfs_quota_us"))) +
                                       " " + cgroup_text(group / "cpu.cfs_period_us");
    const auto numbers = split(trim(text), ' ');  // "max 100000" and "-1 100000" are no limit.
    const CpuReading::Limit limit{.quota_us = parse_integer(numbers.front()).value_or(0),
                                  .period_us = parse_integer(numbers.back()).value_or(0)};
    if (limit.quota_us <= 0 || limit.period_us <= 0) {
        return std::nullopt;
    }
    const auto periods = number_after(cgroup_text(group / "cpu.stat"), "nr_throttled ", " ");
    return periods ? std::optional(CpuReading::Limit{limit.quota_us, limit.period_us, *periods})
                   : std::nullopt;
}

// In a container, the mount can begin at the group itself, so a directory may be missing.
void read_hierarchy(const fs::path& top, fs::path path, bool is_unified, CpuReading& reading) {
    for (bool is_own = true;; path = path.parent_path()) {
        const auto group = path.empty() ? top : top / path;
        if (const auto limit = read_cpu_limit(group, is_unified)) {
            reading.limits[group.string()] = *limit;
        }
        if (const auto pressure = is_unified && is_own ? cgroup_text(group / "cpu.pressure") : "";
            !pressure.empty()) {
            reading.stalled_us = number_after(pressure, "full ", "total=");
            is_own = false;
        }
        if (path.empty()) {
            return;
        }
    }
}

double microseconds_in(SteadyTime::duration time) {
    return std::chrono::duration<double, std::micro>(time).count();
}

}  // namespace

CpuReading read_cpu_groups(pid_t pid, const fs::path& root) {
    CpuReading reading;
    const auto top = root / "sys/fs/cgroup";
    const auto text = read_file(root / "proc" / std::to_string(pid) / "cgroup").value_or("");
    for (const auto line : split(text, '\n')) {
        // hierarchy-id:controllers:path, in which the path can have colons too.
        const auto parts = split(line, ':');
        if (parts.size() < 3) {
            continue;
        }
        const auto path =
            fs::path(line.substr(parts[0].size() + parts[1].size() + 2)).relative_path();
        if (parts[1].empty()) {
            std::error_code ignored;
            const bool is_hybrid = !fs::exists(top / "cgroup.controllers", ignored);
            read_hierarchy(is_hybrid ? top / "unified" : top, path, true, reading);
        } else if (std::ranges::count(split(parts[1], ','), "cpu") > 0) {
            read_hierarchy(top / "cpu", path, false, reading);
        }
    }
    return reading;
}

void CpuHistory::add(CpuReading reading, SteadyTime now) {
    readings_.emplace_back(now, std::move(reading));
    while (readings_.size() > 1 && now - readings_[1].first >= kCpuWindow) {
        readings_.pop_front();
    }
}

std::optional<agent_api::Symptom> CpuHistory::find_throttling(const SymptomSubject& node,
                                                              bool suffers) const {
    const auto& [now, last] = readings_.back();
    std::optional<agent_api::Symptom> worst;
    double highest = kNoticeableShare;
    for (const auto& [group, limit] : last.limits) {
        const auto& [then, first] = *std::ranges::find_if(
            readings_, [&](const auto& one) { return one.second.limits.contains(group); });
        if (now - then < kLeastCpuWindow) {
            continue;
        }
        // Idle periods are not in nr_periods, so the share is taken of the time.
        const auto periods = limit.throttled_periods - first.limits.at(group).throttled_periods;
        const auto share =
            std::min(1.0, static_cast<double>(periods) * static_cast<double>(limit.period_us) /
                              microseconds_in(now - then));
        if (share < highest) {
            continue;
        }
        highest = share;
        const bool harms = suffers ? share >= kHarmfulWithSymptoms
                                   : share >= kHarmfulAlone && now - then >= kCpuWindow;
        worst = {
            .code = agent_api::kCpuThrottled,
            .severity = harms ? agent_api::kWarning : agent_api::kInformation,
            .reason = fmt::format(
                "its CPU limit of {:g} cores has throttled it in {:.0f}% of the last {} s",
                static_cast<double>(limit.quota_us) / static_cast<double>(limit.period_us),
                100 * share, std::chrono::round<std::chrono::seconds>(now - then).count()),
            .next_step =
                node.is_in_pod
                    ? "raise or remove resources.limits.cpu of this role or pool in the chart's "
                      "values, or the namespace's LimitRange that sets it"
                    : fmt::format("raise or remove the limit of the cgroup {}; under systemd, that "
                                  "is CPUQuota= of its unit",
                                  group)};
    }
    return worst;
}

std::optional<agent_api::Symptom> CpuHistory::find_pressure(bool suffers) const {
    const auto& [then, first] = readings_.front();
    const auto& [now, last] = readings_.back();
    if (!first.stalled_us || !last.stalled_us || now - then < kLeastCpuWindow) {
        return std::nullopt;
    }
    const auto share = std::min(1.0, static_cast<double>(*last.stalled_us - *first.stalled_us) /
                                         microseconds_in(now - then));
    if (share < kNoticeableShare) {
        return std::nullopt;
    }
    return agent_api::Symptom{
        .code = agent_api::kCpuPressure,
        .severity = suffers && share >= kHarmfulWithSymptoms ? agent_api::kWarning
                                                             : agent_api::kInformation,
        .reason =
            fmt::format("it is starved of CPU: all its threads waited for one in {:.0f}% of "
                        "the last {} s",
                        100 * share, std::chrono::round<std::chrono::seconds>(now - then).count()),
        .next_step =
            "find what else uses the host's CPUs (top), and move it away; or give this "
            "node a larger share, with resources.requests.cpu or CPUWeight="};
}

void CpuHistory::explain(std::vector<agent_api::Symptom>& found, const SymptomSubject& node,
                         bool is_ready) const {
    if (readings_.empty()) {
        return;
    }
    const auto pauses =
        std::ranges::find(found, agent_api::kGcPausesLong, &agent_api::Symptom::code);
    const bool suffers = !is_ready || pauses != found.end();
    // A throttled group also counts as stalled.
    auto shortage = find_throttling(node, suffers).or_else([&] { return find_pressure(suffers); });
    if (!shortage) {
        return;
    }
    if (pauses != found.end() && shortage->severity == agent_api::kWarning) {
        pauses->next_step = "give the node more CPU first; more heap does not shorten these pauses";
    }
    found.insert(found.begin(), *std::move(shortage));
}

}  // namespace ballast::agent
