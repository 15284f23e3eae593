#include "coordinator/admin/change_set.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/admin/declared/declaration_report.hpp"
#include "coordinator/admin/declared/declaration_review.hpp"
#include "coordinator/model/agentless_errors.hpp"

namespace ballast {
namespace {

// Stops at the first error.
template <class Visit>
Result<void> for_each_change(const ChangeSet& changes, Visit visit) {
    const auto each = [&](const auto& list) -> Result<void> {
        for (const auto& change : list) {
            TRY_VOID(visit(change));
        }
        return {};
    };
    TRY_VOID(each(changes.groups));  // They come before anything that lets a consumer join.
    TRY_VOID(each(changes.new_topics));
    TRY_VOID(each(changes.topics));
    TRY_VOID(each(changes.brokers));
    TRY_VOID(each(changes.quotas));
    return each(changes.acls);
}

// The error is that of the first change that failed, with the messages of some others.
Result<void> summarize(const Outcomes& outcomes) {
    std::vector<std::string> messages;
    Result<void> first;
    for (const auto& outcome : outcomes) {
        if (!outcome && std::ranges::count(messages, outcome.error().message) == 0) {
            messages.push_back(outcome.error().message);
            first = first ? outcome : first;
        }
    }
    if (!first) {
        first.error().message = summary_of(messages);
    }
    return first;
}

void note_approved(Overrides& overrides, const ApprovedChange& change) {
    std::visit(
        [&](const auto& approved) {
            if constexpr (requires { overrides.note_change(*approved); }) {
                overrides.note_change(*approved);
            }
        },
        change);
}

// Stops after the first batch in which a change fails.
Result<void> send_batches(KafkaAdmin& kafka, Overrides& overrides,
                          const std::vector<ChangeBatch>& batches) {
    std::ptrdiff_t made = 0;
    for (const auto batch : batches) {
        auto done = overrides.commit_each(
            batch.size(), [&](std::size_t i) { note_approved(overrides, batch[i]); },
            [&] { return kafka.send_batch(batch); });
        made += std::ranges::count_if(done, [](const auto& one) { return one.has_value(); });
        if (auto failed = summarize(done); !failed) {
            if (made > 0) {
                failed.error().message +=
                    fmt::format("; {} other change(s) were already applied", made);
                failed.error().is_partial = true;
            }
            return failed;
        }
    }
    return {};
}

}  // namespace

Result<guard::Effects> make_changes(KafkaAdmin& kafka, Overrides overrides, ChangeSet changes,
                                    const guard::Consent& consent, bool is_preview) {
    const auto note = [&](const auto& change) {
        if constexpr (requires { overrides.note_change(change); }) {
            overrides.note_change(change);
        }
        return Result<void>();
    };
    guard::Effects effects;
    if (changes.is_import) {
        for (auto& change : changes.acls) {
            overrides.mark_revoked(change);
        }
        effects = overrides.ended_by([&] { (void)for_each_change(changes, note); });
    }
    TRY_VOID(for_each_change(changes, [&](const auto& change) {
        std::ranges::move(guard::effects_of(change), std::back_inserter(effects));
        return Result<void>();
    }));
    // A preview fails only for what its caller could never accept.
    auto most = guard::Consent::to_everything();
    most.is_session = consent.is_session;
    TRY_VOID(guard::check_consent(effects, is_preview ? most : consent));
    TopicNames names;
    for (const auto& topic : changes.new_topics) {
        TRY_VOID(names.add(topic.name));
    }
    std::vector<ApprovedChange> approved;
    TRY_VOID(for_each_change(changes, [&](const auto& change) -> Result<void> {
        TRY(auto approval, guard::approve(change, is_preview ? most : consent));
        approved.emplace_back(std::move(approval));
        return {};
    }));
    const auto batches = kafka.batches_of(approved);
    for (const auto batch : batches) {
        const auto valid = summarize(kafka.validate_batch(batch));
        if (!valid && is_preview && valid.error().code == kReadOnly) {
            effects.push_back({.message = kNotValidated});
            break;
        }
        TRY_VOID(valid);
    }
    TRY_VOID(is_preview ? for_each_change(changes, note) : send_batches(kafka, overrides, batches));
    TRY_VOID(is_preview ? Result<void>() : overrides.check_revocations_last());
    std::ranges::move(overrides.warnings(), std::back_inserter(effects));
    return effects;
}

}  // namespace ballast
