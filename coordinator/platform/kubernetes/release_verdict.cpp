#include "coordinator/platform/kubernetes/release_verdict.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {
namespace {

using Outlook = Notice::Outlook;

constexpr std::chrono::seconds kRetriedRefusal{60};
// A held node may wait for others, and a mounted Secret takes a minute or two to appear.
constexpr std::chrono::seconds kSlowCause{150};

std::string sentence_of(const Notice& notice) {
    return notice.next_step.empty() ? notice.message
                                    : notice.message + "\nnext: " + notice.next_step;
}

std::optional<ReleaseVerdict> judge_operation(const Operation* active) {
    if (active == nullptr || (active->by != kByChart && active->by != kByDeclarations)) {
        return std::nullopt;
    }
    if (active->state == OperationState::halted) {
        return ReleaseVerdict{ReleaseState::failed,
                              fmt::format("{0} has halted: {1}\nnext: run `ballast operations "
                                          "explain {0}`",
                                          active->id, active->message)};
    }
    return ReleaseVerdict{ReleaseState::progressing,
                          fmt::format("{} is {}; `ballast operations watch` shows its progress",
                                      active->id, to_lower(to_string(active->state)))};
}

std::optional<ReleaseVerdict> judge_nodes(const ClusterView& view) {
    std::vector<std::string> starting;
    for (const auto& node : view.nodes) {
        const bool is_heard = is_fresh(view, node.heard);
        if (!node.heard && node.silence.empty()) {
            return ReleaseVerdict{ReleaseState::checking,
                                  "the coordinator is contacting the nodes"};
        }
        if (is_heard && node.state == node_state::kHeld) {
            return ReleaseVerdict{ReleaseState::progressing,
                                  fmt::format("{} cannot start ({})", node.name, node.code) +
                                      fmt::format("\nnext: run `ballast node show {}`", node.name),
                                  kSlowCause};
        }
        if (!is_heard || (!node.ready && node.intent != "stopped")) {
            starting.push_back(node.name);
        }
    }
    if (starting.empty()) {
        return std::nullopt;
    }
    const auto pending = std::ranges::find(view.notices, "POD_PENDING", &Notice::code);
    return ReleaseVerdict{ReleaseState::progressing,
                          pending == view.notices.end()
                              ? "these nodes are not serving yet: " + join(starting, ", ")
                              : sentence_of(*pending)};
}

ReleaseVerdict judge_progress(const ReleaseFacts& facts) {
    const auto& notices = facts.view.notices;
    const auto first = [&](Outlook outlook) {
        const auto found = std::ranges::find(notices, outlook, &Notice::outlook);
        return found == notices.end() ? nullptr : &*found;
    };
    auto refusals = to_vector_if(
        notices, [](const auto& notice) { return notice.outlook == Outlook::refused; },
        [&](const auto& notice) { return sentence_of(notice); });
    if (!refusals.empty()) {
        return {ReleaseState::failed, join(refusals, "\n")};
    }
    const auto* const retried = first(Outlook::retried);
    if (auto verdict = judge_operation(facts.active)) {
        if (verdict->state == ReleaseState::failed && retried != nullptr &&
            retried->code == "DOCUMENT_NOT_APPLIED") {
            verdict->message += "; " + retried->next_step;
        }
        return *std::move(verdict);
    }
    if (const auto* const scheduled = first(Outlook::scheduled)) {
        return {ReleaseState::scheduled, sentence_of(*scheduled)};
    }
    if (facts.differs && facts.active != nullptr) {
        return {ReleaseState::progressing, "the change waits for " + facts.active->id};
    }
    if (facts.differs) {
        return {ReleaseState::checking,
                retried == nullptr ? "the change has not started" : sentence_of(*retried),
                kRetriedRefusal};
    }
    if (auto verdict = judge_nodes(facts.view)) {
        return *std::move(verdict);
    }
    if (facts.has_terminating_pods) {
        return {ReleaseState::progressing, "some pods are terminating"};
    }
    if (!facts.is_born) {
        return {ReleaseState::progressing, "the first quorum is forming"};
    }
    if (retried != nullptr) {
        return facts.active == nullptr
                   ? ReleaseVerdict{ReleaseState::checking, sentence_of(*retried), kSlowCause}
                   : ReleaseVerdict{ReleaseState::progressing, sentence_of(*retried)};
    }
    ReleaseVerdict verdict{ReleaseState::applied, "the cluster serves with these values"};
    for (const auto& notice : notices) {
        if (notice.code == "PODS_OUTDATED" || notice.code == "LITERAL_SECRET" ||
            notice.code == "SCALING_CANCELLED" || notice.code == "POOL_CLASS_DIFFERS" ||
            notice.code == "USER_SECRET_NOT_DELIVERED" || notice.code == "PASSWORD_NOT_REPLACED") {
            verdict.message += "\nnote: " + sentence_of(notice);
        }
    }
    return verdict;
}

}  // namespace

std::string_view to_string(ReleaseState state) {
    constexpr std::array<std::string_view, 5> kStateNames{"checking", "progressing", "applied",
                                                          "scheduled", "failed"};
    return kStateNames.at(std::to_underlying(state));
}

ReleaseVerdict judge_release(const ReleaseFacts& facts) {
    auto verdict = judge_progress(facts);
    const auto& notices = facts.view.notices;
    if (const auto dropped = std::ranges::find(notices, "USER_NOT_DECLARED", &Notice::code);
        dropped != notices.end()) {
        verdict.hook_refusal = dropped->message;
    }
    return verdict;
}

}  // namespace ballast::coordinator
