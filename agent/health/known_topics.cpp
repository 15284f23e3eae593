#include "agent/health/known_topics.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "common/base/text.hpp"

namespace ballast::agent {

namespace {

constexpr std::string_view kCode = "TOPICS_NOT_KNOWN";
constexpr std::size_t kMostNames = 3;

constexpr std::chrono::milliseconds kLookAgain{100};
// The lists of a large cluster have megabytes.
constexpr std::size_t kManyPartitions = 10'000;
constexpr std::chrono::seconds kLookAgainAtMany{3};
constexpr std::chrono::seconds kAskAgain{1};

std::string names_of(const std::set<std::string>& topics) {
    std::vector<std::string> names;
    for (const auto& topic : topics) {
        if (names.size() == kMostNames) {
            names.push_back(fmt::format("and {} more", topics.size() - kMostNames));
            break;
        }
        names.push_back(topic);
    }
    return join(names, ", ");
}

}  // namespace

// Without ZooKeeper servers there is nobody to ask which topics there are.
KnownTopics::KnownTopics(const ProbeTarget& target)
    : broker_(target.id),
      judged_(target.role != Role::kafka || target.node.zookeepers.empty()),
      ready_(judged_ || target.was_ready) {}

std::string KnownTopics::in_words() const {
    if (!blind_because_.empty()) {
        return fmt::format(
            "broker {} responds, but Ballast cannot check whether it knows the cluster's topics: "
            "{}",
            broker_, blind_because_);
    }
    if (!awaited_.listed) {
        return fmt::format("broker {} responds; checking whether it knows the cluster's topics",
                           broker_);
    }
    return fmt::format(
        "broker {} responds, but has not yet received {} of the cluster's topics from the "
        "controller ({}); its clients are told that they do not exist",
        broker_, awaited_.names.size(), names_of(awaited_.names));
}

Readiness KnownTopics::judge(Readiness probed, SteadyTime now) {
    if (!probed.serving) {
        return probed;
    }
    probed.topics_known = known_;
    if (judged_) {
        return probed;
    }
    since_ = since_.value_or(now);
    ready_ = ready_ || now - *since_ >= kLongestWait;
    probed.topics_known = false;
    // Of one that was ready before this agent came nothing is said until it has looked.
    if (!ready_ || awaited_.listed || !blind_because_.empty()) {
        probed.serving = ready_;
        probed.code = kCode;
        probed.reason = in_words();
    }
    return probed;
}

bool KnownTopics::wants_look(SteadyTime now) const {
    return !judged_ && now >= next_look_;
}

void KnownTopics::on_look(Result<AwaitedTopics> found, SteadyTime now) {
    if (!found) {
        blind_because_ = found.error().message;
        next_look_ = now + kAskAgain;
        return;
    }
    blind_because_.clear();
    awaited_ = *std::move(found);
    if (awaited_.all_known()) {
        judged_ = true;
        ready_ = true;
        known_ = true;
        return;
    }
    next_look_ = now + (awaited_.partitions < kManyPartitions ? kLookAgain : kLookAgainAtMany);
}

std::optional<Finding> topics_warning(const Readiness& readiness, const std::string& node) {
    if (!readiness.serving || readiness.code != kCode) {
        return std::nullopt;
    }
    return Finding{
        .code = readiness.code,
        .reason = readiness.reason,
        .next_step = fmt::format(
            "check that ZooKeeper is serving and that one broker is the controller (`ballast "
            "status`, `ballast health`); if this persists, run `ballast node restart {}`",
            node)};
}

bool was_ready(const RestartHistory& history, const ProcessIdentity& jvm) {
    // Both count from the boot. The journal's clock stands still while the machine sleeps, so it is
    // never ahead.
    const auto ticks_a_second = static_cast<std::uint64_t>(::sysconf(_SC_CLK_TCK));
    const auto started_ms = jvm.start_ticks * 1000 / ticks_a_second;
    return history.served_ms > 0 && static_cast<std::uint64_t>(history.served_ms) > started_ms;
}

}  // namespace ballast::agent
