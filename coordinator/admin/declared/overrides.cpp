#include "coordinator/admin/declared/overrides.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/setting_value.hpp"
#include "common/base/shell_word.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/declared/entry_marks.hpp"
#include "coordinator/admin/declared/revocations.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/quota_words.hpp"

namespace ballast {

Overrides::Overrides(Result<std::unique_ptr<DeclarationStore>> store) {
    if (store && !*store) {
        return;
    }
    auto state = store ? DeclaredState::load(**store) : std::unexpected(store.error());
    if (!state) {
        failure_ = state.error().message;
        return;
    }
    store_ = *std::move(store);
    has_declarations_ = store_->has_declarations();
    state_ = *std::move(state);
    committed_ = state_->record;
    declared_ = declared_values(state_->declared.value_or(document::Declarations{}));
}

// A later decision about a value replaces a confirmation that is still waiting.
void Overrides::end_consents(const std::string& name) {
    const auto prefix = name + "=";
    std::erase_if(state_->record.consents,
                  [&](const auto& consent) { return consent.first.starts_with(prefix); });
}

// While the declarations may be outdated, any value may be a declared one.
void Overrides::note_value(const std::string& name, Override entry) {
    has_notes_ = true;
    if (!state_ || !has_declarations_) {
        return;
    }
    end_consents(name);
    const auto declared = declared_.find(name);
    const bool is_declared = declared != declared_.end();
    const bool differs = is_declared && declared->second != entry.value;
    if (differs) {
        warnings_.push_back(
            {.object = name,
             .message = fmt::format("this overrides a declaration ({}), until that changes or you "
                                    "run `ballast overrides drop {}`",
                                    entry.description, shell_word(name))});
    }
    if (state_->is_current()) {
        if (!differs && (!is_declared || entry.operation.empty())) {
            state_->record.overrides.erase(name);
            return;
        }
        entry.declared = declared->second;
    }
    state_->record.overrides[name] = std::move(entry);
}

void Overrides::note_change(const guard::TopicChange& change) {
    for (const auto& [key, from, to, fallback] : change.settings) {
        const auto value = canonical_setting(to.value_or(kAbsent));
        note_value(topic_path(change.topic) + "/" + key,
                   {.value = value,
                    .description = fmt::format("{} of topic {} is {}", key, change.topic,
                                               to ? value : "the broker default"),
                    .topic_id = change.id.text()});
    }
}

void Overrides::note_change(const guard::GroupChange& change) {
    for (const auto& [key, from, to, fallback] : change.settings) {
        const auto value = canonical_setting(to.value_or(kAbsent));
        note_value(group_path(change.group) + "/" + key,
                   {.value = value,
                    .description = fmt::format("{} of group {} is {}", key, change.group,
                                               to ? value : "the broker default")});
    }
}

void Overrides::note_change(const guard::AclChange& change) {
    for (const auto& acl : change.added) {
        // Otherwise, the next pass would take it for the ACL of a line that was just removed.
        if (state_ && state_->record.objects.acls && !declared_.contains(acl_path(acl))) {
            state_->record.objects.acls->erase(acl);
        }
        note_value(acl_path(acl),
                   {.value = kPresent,
                    .description = fmt::format("the ACL \"{}\" exists", describe_acl(acl))});
    }
    for (const auto& acl : change.removed) {
        note_value(acl_path(acl),
                   {.value = kAbsent,
                    .description = fmt::format("the ACL \"{}\" is removed", describe_acl(acl))});
        has_revocations_ = true;
        may_be_undone_ = may_be_undone_ || !state_ || declared_.contains(acl_path(acl));
        if (state_) {
            state_->record.add_removed(acl);
        }
    }
    // A declared ACL that Kafka lacks must not count as granted after this revocation.
    if (state_ && state_->record.objects.acls && !change.removed.empty()) {
        guard::AclIndex removed;
        for (const auto& acl : change.removed) {
            removed.add(acl);
        }
        const std::set present(change.present.begin(), change.present.end());
        std::erase_if(*state_->record.objects.acls, [&](const kafka::Acl& acl) {
            return !present.contains(acl) && std::ranges::count(change.added, acl) == 0 &&
                   !removed.overlapping(acl).empty();
        });
    }
}

void Overrides::note_change(const guard::QuotaChange& change) {
    for (const auto& limit : change.changes) {
        if (state_ && !declared_.contains(quota_path(change.entity, limit.name))) {
            auto& applied = state_->record.objects.quotas;
            applied[change.entity].erase(limit.name);
            std::erase_if(applied, [](const auto& entry) { return entry.second.empty(); });
        }
        const guard::QuotaChange one{.entity = change.entity, .changes = {limit}};
        note_value(quota_path(change.entity, limit.name),
                   {.value = limit.value ? fmt::to_string(*limit.value) : kAbsent,
                    .description = "quota for " + describe_quota_change(one)});
    }
}

// It may have one if the declarations cannot be read.
bool Overrides::has_password_file(const std::string& user) const {
    return !state_ || (state_->declared &&
                       std::ranges::any_of(state_->declared->users, [&](const auto& declared) {
                           return declared.name == user && !declared.password_file.empty();
                       }));
}

void Overrides::note_change(const guard::UserChange& change,
                            const std::vector<std::string>& fingerprints) {
    using enum guard::UserChange::Kind;
    const auto path = user_path(change.user);
    if (change.kind == replace) {
        note_value(password_path(change.user), password_override(change.user));
    } else {
        const bool removes = change.kind == remove;
        note_value(path, {.value = removes ? kAbsent : kPresent,
                          .description = fmt::format("user {} {}", change.user,
                                                     removes ? "is deleted" : "exists")});
    }
    has_revocations_ = has_revocations_ || change.kind != issue;
    may_be_undone_ = may_be_undone_ || (change.kind == replace && has_password_file(change.user));
    if (!state_) {
        return;
    }
    end_consents(path + "/" + guard::kDeletion);
    if (change.kind == remove) {
        state_->record.add_removed(path);
        // A user has no ID, so this ends the codes that were printed for the deleted one.
        auto& record = state_->record;
        const auto mark = mark_name(path, guard::kDeletion, "");
        if (record.marks.contains(mark) || !record.gap.empty()) {
            record.marks.insert(mark + unused_code(record, mark, effects_of(change).front()));
        }
    }
    state_->record.doubted_users.erase(change.user);
    for (const auto& fingerprint : fingerprints) {
        if (change.kind == remove) {
            add_replaced_password(state_->record, change.user, fingerprint);
        } else {
            state_->record.revoked_passwords.insert(change.user + "/" + fingerprint);
        }
    }
}

void Overrides::note_reassignment(const std::string& topic, int replicas,
                                  const std::string& operation) {
    note_value(topic_path(topic) + "/" + guard::kReplicas,
               {.value = std::to_string(replicas),
                .description = fmt::format("{} sets the replication factor of topic {} to {}",
                                           operation, topic, replicas),
                .operation = operation});
}

// An export can be older than any confirmation, so an incomplete record makes each import ask.
void Overrides::mark_revoked(guard::AclChange& change) const {
    const AppliedRecord unread;
    const auto& record = state_ ? state_->record : unread;
    RevokedAccess(record, !failure_.empty() || record.has_dropped || record.doubts_grants ||
                              !record.gap.empty())
        .mark(change);
}

guard::Effects Overrides::ended_by(const std::function<void()>& note) {
    if (!state_ || state_->record.overrides.empty()) {
        return {};
    }
    const auto before = state_->record;
    note();
    const auto after = std::exchange(state_->record, before).overrides;
    warnings_.clear();
    guard::Effects effects;
    for (const auto& [name, description] : listed_overrides(before)) {
        const auto& value = before.overrides.at(name).value;
        if (const auto now = after.find(name); now == after.end() || now->second.value != value) {
            effects.push_back({.object = "override " + name,
                               .from = value,
                               .message = fmt::format("this ends an override ({})", description),
                               .asks = Risk::irreversible});
        }
    }
    return effects;
}

Result<void> Overrides::commit(const std::function<Result<void>()>& send) {
    return commit_each(1, [](std::size_t) {}, [&] { return Outcomes{send()}; }).front();
}

Outcomes Overrides::commit_each(std::size_t count, const std::function<void(std::size_t)>& note,
                                const std::function<Outcomes()>& send) {
    for (std::size_t i = 0; i < count; ++i) {
        note(i);
    }
    if (!state_ || state_->record == committed_) {
        return send();
    }
    const auto saved = state_->save_record();
    failure_ = saved ? "" : saved.error().message;
    if (const auto& record = state_->record;
        record.has_dropped && record.doubts_grants &&
        !(committed_.has_dropped && committed_.doubts_grants)) {
        warnings_.push_back(dropped_revocations());
    }
    auto sent = send();
    const auto is_refused = [](const Result<void>& one) {
        const auto kind = one || one.error().is_partial ? ErrorKind::internal : one.error().kind;
        return kind == ErrorKind::refused || kind == ErrorKind::invalid ||
               kind == ErrorKind::not_found;
    };
    if (std::ranges::any_of(sent, is_refused)) {
        state_->record = committed_;
        for (std::size_t i = 0; i < count; ++i) {
            if (!is_refused(sent[i])) {
                note(i);
            }
        }
        (void)state_->save_record();  // If the override stays, `health` reports it.
    }
    committed_ = state_->record;
    return sent;
}

guard::Effects Overrides::warnings() const {
    if (failure_.empty() || !has_notes_) {
        return warnings_;
    }
    return {{.object = "the declarations",
             .message = fmt::format(
                 "no override can be recorded ({}); if this changes a declared value, the "
                 "coordinator will set it back, so change the declaration too{}",
                 failure_,
                 has_revocations_ ? ". An old file or export can also undo this revocation" : "")}};
}

Result<void> Overrides::check_revocations_last() const {
    if (failure_.empty() || !may_be_undone_) {
        return {};
    }
    return std::unexpected(Error{
        .kind = ErrorKind::refused,
        .message = fmt::format("Kafka has the change, but it cannot be recorded ({}), so a "
                               "declaration may give the access back; change the declaration, or "
                               "correct the cause and repeat the command",
                               failure_),
        .code = "REVOCATION_NOT_ENFORCED",
        .is_partial = true});
}

std::string record_reassignments(Overrides overrides, const std::map<std::string, int>& factors,
                                 const std::string& operation) {
    for (const auto& [topic, replicas] : factors) {
        overrides.note_reassignment(topic, replicas, operation);
    }
    (void)overrides.commit([] { return Result<void>(); });
    const auto warnings = overrides.warnings();
    return warnings.empty() ? "" : operation + ": " + warnings.front().message;
}

Override password_override(const std::string& user) {
    return {.description = fmt::format("user {} has another password than its passwordFile", user)};
}

document::TextMap listed_overrides(const AppliedRecord& record) {
    document::TextMap listed;
    for (const auto& [name, entry] : record.overrides) {
        if (entry.declared != entry.value) {
            listed[name] = entry.description;
        }
    }
    return listed;
}

Result<void> drop_overrides(AppliedRecord& record, const std::vector<std::string>& names) {
    for (const auto& name : names) {
        if (!record.overrides.contains(name)) {
            return fail(ErrorKind::not_found,
                        fmt::format("there is no override {}, so none was dropped; run `ballast "
                                    "overrides list` to see their names",
                                    name));
        }
    }
    for (const auto& name : names) {
        record.overrides.erase(name);
        record.forget_removed({name});
        if (name.starts_with(user_path("")) && name.ends_with("/password")) {
            record.consents[name + kDropped] = "";
        }
    }
    return {};
}

}  // namespace ballast
