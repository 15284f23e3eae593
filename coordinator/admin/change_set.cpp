#include "coordinator/admin/change_set.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/admin/declared/declaration_review.hpp"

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

// Kafka cannot validate ACLs.
Result<void> validate_changes(KafkaAdmin& kafka, const ChangeSet& changes) {
    TopicNames names;
    for (const auto& topic : changes.new_topics) {
        TRY_VOID(names.add(topic.name));
    }
    return for_each_change(changes, [&](const auto& change) -> Result<void> {
        if constexpr (requires { kafka.validate(change); }) {
            TRY_VOID(kafka.validate(change));
        }
        return {};
    });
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
    const guard::Consent most{
        .loss = true, .less_security = true, .is_session = consent.is_session};
    TRY_VOID(guard::check_consent(effects, is_preview ? most : consent));
    TRY_VOID(validate_changes(kafka, changes));
    int made = 0;
    auto done = for_each_change(changes, [&](const auto& change) -> Result<void> {
        TRY_VOID(note(change));
        if (!is_preview) {
            TRY(const auto approved, guard::approve(change, consent));
            TRY_VOID(overrides.commit([&] { return kafka.send(approved); }));
            ++made;
        }
        return {};
    });
    if (!done && made > 0) {
        done.error().message += fmt::format("; {} other change(s) were already applied", made);
        done.error().is_partial = true;
    }
    TRY_VOID(std::move(done));
    std::ranges::move(overrides.warnings(), std::back_inserter(effects));
    return effects;
}

}  // namespace ballast
