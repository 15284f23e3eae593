// The changes that one pass has planned, each with its approval.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <functional>

#include "coordinator/admin/declared/entry_marks.hpp"
#include "coordinator/admin/kafka_admin.hpp"

namespace ballast {

struct PlannedStep {
    std::string subject;
    std::vector<std::string> planned = {};
    std::vector<std::string> done = {};

    std::function<void()> record = [] {};  // after the change
    // The marks whose consents end before the change is sent, so that a crash cannot repeat it.
    std::set<std::string> spends = {};
    bool is_urgent = false;
    guard::Effects effects = {};
};

inline PlannedStep step_for(const std::string& subject, std::string_view verb,
                            std::string_view past, std::string_view details = "") {
    return {.subject = subject,
            .planned = {fmt::format("{} {}{}", verb, subject, details)},
            .done = {fmt::format("{} {}{}", past, subject, details)}};
}

// A step refers to this object, so it must not move.
class PassSteps {
  public:
    PassSteps(AppliedRecord& record, KafkaAdmin& kafka, DeclarationReport& report)
        : record_(record), kafka_(kafka), report_(report) {}

    AppliedRecord& record() const { return record_; }
    KafkaAdmin& kafka() const { return kafka_; }
    DeclarationReport& report() const { return report_; }
    const std::vector<PlannedStep>& all() const { return steps_; }
    const std::vector<ApprovedChange>& changes() const { return changes_; }  // one for each step

    template <class Change, class... Details>
    void add(PlannedStep step, Change change, const guard::Consent& consent,
             const Details&... details) {
        std::ranges::move(guard::effects_of(change), std::back_inserter(step.effects));
        auto approved = guard::approve(std::move(change), consent);
        if (!approved) {
            report_.add_failure(step.subject, approved.error());
            return;
        }
        if constexpr (sizeof...(details) > 0) {
            changes_.emplace_back(DeclaredUserChange{*std::move(approved), details...});
        } else {
            changes_.emplace_back(*std::move(approved));
        }
        steps_.push_back(std::move(step));
    }

    // Returns false if the object stays.
    template <class Change, class... Details>
    bool plan_deletion(EntryMarks& marks, bool exists, std::set<std::string> spends, Change change,
                       const Details&... details) {
        const auto effect = guard::effects_of(change).front();
        const auto& object = effect.object;
        const bool deletes = exists && marks.confirms(effect, record_.deleted.contains(object));
        const auto consent = marks.finish(report_);
        if (deletes) {
            auto step = step_for(object, "delete", "deleted");
            step.spends = std::move(spends);
            step.record = [this, object] { record_.deleted.insert(object); };
            record_.deleted.erase(object);
            add(std::move(step), std::move(change), consent, details...);
        } else if (!exists) {
            record_.deleted.insert(object);
        }
        return deletes || !exists;
    }

  private:
    AppliedRecord& record_;
    KafkaAdmin& kafka_;
    DeclarationReport& report_;
    std::vector<PlannedStep> steps_;
    std::vector<ApprovedChange> changes_;
};

}  // namespace ballast
