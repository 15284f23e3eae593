#include "coordinator/admin/declared/access_steps.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/collect.hpp"
#include "common/document/principals.hpp"
#include "coordinator/admin/declared/access_consent.hpp"
#include "coordinator/admin/declared/access_plan.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/declared/overrides.hpp"
#include "coordinator/admin/declared/revocations.hpp"
#include "coordinator/admin/topics/import_plan.hpp"
#include "coordinator/admin/users/revoked_users.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/user_rights.hpp"

namespace ballast {
namespace {

using document::DeclaredUser;

// Its steps run after it is gone, so they must not refer to it.
class AccessPlanner {
  public:
    AccessPlanner(PassSteps& steps, const document::Declarations& declared,
                  const coordinator::Inventory& present, const AccessCircumstances& now)
        : steps_(steps),
          record_(steps.record()),
          kafka_(steps.kafka()),
          report_(steps.report()),
          declared_(declared),
          present_(present),
          now_(now),
          revocations_(record_, record_.doubts_grants) {}

    void plan() {
        std::set<std::string> spared;
        for (const auto& user : declared_.users) {
            if (!plan_user(user)) {
                spared.insert(user.name);
            }
        }
        const auto names = to_set(declared_.users, &DeclaredUser::name);
        for (auto* const users : {&record_.deleted_passwords, &record_.two_mechanisms}) {
            std::erase_if(*users, [&](const auto& name) { return !names.contains(name); });
        }
        std::erase_if(record_.open_deletions,
                      [&](const auto& one) { return !names.contains(one.first); });
        plan_access(spared);
        record_.forget_removed(granted_);
    }

  private:
    PassSteps& steps_;
    AppliedRecord& record_;
    KafkaAdmin& kafka_;
    DeclarationReport& report_;
    const document::Declarations& declared_;
    const coordinator::Inventory& present_;
    const AccessCircumstances& now_;
    RevokedAccess revocations_;
    // These users wait for the decision about the file's changes to access.
    struct ReturningUser {
        PlannedStep step;
        guard::UserChange change;
        DeclaredUser user;
        UserState found;
    };
    std::vector<ReturningUser> returning_;
    std::set<std::string> granted_;  // These rights are declared, and Kafka has them.
    std::set<kafka::Acl> was_applied_;
    std::set<std::string> leaving_;  // This pass deletes these users.
    std::optional<document::Document> document_;
    std::optional<bool> is_emptied_;

    // An external user can have access without any credential in Kafka: by another CA's
    // certificate, a ticket or a token, and with ACLs that were never declared.
    bool awaits_revocation(const DeclaredUser& user) {
        if (user.authentication != document::kExternalUser ||
            record_.deleted.contains("user " + user.name)) {
            return false;
        }
        if (!document_) {
            document_ = kafka_.acl_context().document.value_or(document::Document{});
        }
        return may_have_foreign_certificate(*document_, user.name) ||
               accepts_tickets_or_tokens(*document_) ||
               !guard::rights_to_remove(user.name, present_, *document_,
                                        {.acls = declared_acls(declared_).wanted})
                    .acls.removed.empty();
    }

    // Returns false if the user is marked for deletion but stays.
    bool plan_user(const DeclaredUser& user) {
        const auto found = kafka_.read_user(user, present_.logins);
        if (!found) {
            report_.add_failure("user " + user.name, found.error());
            return !user.is_deleted;
        }
        const auto path = user_path(user.name);
        if (!user.is_deleted) {
            record_.open_deletions.erase(user.name);
            if (!record_.overrides.contains(path)) {
                plan_credentials(user, *found);
            }
            return true;
        }
        const auto& acls = record_.objects.acls;
        const auto principal = "User:" + user.name;
        const bool was_deleted = record_.deleted.contains("user " + user.name);
        const bool has_acls = acls && !was_deleted &&
                              std::ranges::count(*acls, principal, &kafka::Acl::principal) != 0;
        EntryMarks marks(record_, now_.is_new_file, path, marks_of(user), user.confirm);
        const auto steps_before = steps_.all().size();
        const bool goes = steps_.plan_deletion(
            marks, found->exists || has_acls || awaits_revocation(user), marks_of(user),
            guard::UserChange{user.name, guard::UserChange::Kind::remove}, user, *found);
        if (steps_.all().size() > steps_before) {
            leaving_.insert(user.name);
            record_.open_deletions[user.name].clear();
        } else if (goes && !was_deleted) {  // A command may have deleted it, and failed.
            record_.open_deletions.try_emplace(user.name);
        }
        if (goes && found->exists) {
            record_.add_removed(path);
        }
        if (goes && !found->stored_fingerprint.empty()) {
            add_replaced_password(record_, user.name, found->stored_fingerprint);
        }
        return goes;
    }

    static void free_password(AppliedRecord& record, const std::string& user,
                              const std::string& fingerprint) {
        record.revoked_passwords.erase(user + "/" + fingerprint);
        std::erase(record.removed, replaced_password(user) + fingerprint);
        record.overrides.erase(password_path(user));
    }

    // After a restore, a password that differs from its file may have been rotated since.
    bool is_password_overridden(const DeclaredUser& user, const UserState& found) {
        const auto name = user.name + "/" + found.file_fingerprint;
        if (record_.uncompared_users.erase(user.name) != 0 && found.is_in_kafka &&
            found.differs_from_file) {
            record_.revoked_passwords.insert(name);
        }
        const auto replaced = replaced_password(user.name) + found.file_fingerprint;
        if (record_.consents.erase(password_path(user.name) + kDropped) != 0) {
            free_password(record_, user.name, found.file_fingerprint);
        }
        // A replacement may have been recorded, and then not have reached Kafka.
        const bool was_replaced = (found.differs_from_file || found.needs_password) &&
                                  std::ranges::count(record_.removed, replaced) != 0;
        if (!record_.revoked_passwords.contains(name) && !was_replaced) {
            record_.overrides.erase(password_path(user.name));
            return false;
        }
        auto& entry = record_.overrides[password_path(user.name)] = password_override(user.name);
        entry.declared = user.password_file;
        return true;
    }

    // Kafka has lost all its data if it has no password, ACL or topic, although some were applied.
    bool is_emptied() {
        if (!is_emptied_) {
            const auto has_any = [](const auto& acls) { return acls && !acls->empty(); };
            is_emptied_ = present_.logins.empty() && !has_any(present_.acls) &&
                          (!record_.objects.topics.empty() || has_any(record_.objects.acls)) &&
                          !kafka_.has_client_topics().value_or(true);
        }
        return *is_emptied_;
    }

    // Kafka's tool deletes one mechanism at a time, so a pass can come between the two.
    bool is_password_deleted(const std::string& user, const UserState& found) {
        const bool has_both = present_.logins.contains(user + " SCRAM-SHA-256") &&
                              present_.logins.contains(user + " SCRAM-SHA-512");
        const bool was_deleted = record_.deleted_passwords.erase(user) != 0;
        const bool had_both = record_.two_mechanisms.erase(user) != 0;
        const bool is_deleted =
            found.has_lost_password
                ? was_deleted || !is_emptied()
                : found.needs_password && found.is_in_kafka && had_both && !has_both;
        if (is_deleted) {
            record_.deleted_passwords.insert(user);
        }
        if (has_both || (had_both && is_deleted)) {
            record_.two_mechanisms.insert(user);
        }
        return is_deleted;
    }

    void plan_credentials(DeclaredUser user, UserState found) {
        using enum guard::UserChange::Kind;
        const auto subject = "user " + user.name;
        const auto path = user_path(user.name);
        const bool creates = !found.exists || (found.needs_password && !found.is_in_kafka);
        const auto revoked = creates ? revocations_.why_revoked(path) : "";
        // The consent to a user's return names a discarded password, and frees only that one.
        std::string discarded;
        if (is_password_overridden(user, found)) {
            if (revoked.empty()) {
                user.password_file.clear();
                found.differs_from_file = false;
            } else {
                discarded = found.file_fingerprint;
                record_.overrides.erase(password_path(user.name));
            }
        }
        if (!creates) {
            granted_.insert(path);
        }
        // Somebody may have deleted it after a leak. Only upkeep/lost_users can prove a mere loss.
        if (is_password_deleted(user.name, found) && !found.differs_from_file && revoked.empty()) {
            report_.drift.push_back(fmt::format(
                "user {0} cannot log in, because its password was deleted in Kafka or lost; run "
                "`ballast user rotate {0}`, or put a new password into its passwordFile",
                user.name));
            found.needs_password = false;
        }
        const bool sets_password = found.needs_password || found.differs_from_file;
        if (!sets_password && !found.needs_certificate) {
            return;
        }
        if (found.needs_password && !found.differs_from_file && found.is_in_kafka &&
            record_.doubted_users.contains(user.name)) {
            report_.refused.push_back(fmt::format(
                "user {0}: Kafka may have a newer password than the restored coordinator; run "
                "`ballast user rotate {0}`, or put a new password into its passwordFile",
                user.name));
            return;
        }
        auto step = step_for(subject, "issue a certificate to", "issued a certificate to");
        if (sets_password) {
            step = found.exists ? step_for(subject, "set the password of", "set the password of")
                                : step_for(subject, "create", "created");
            step.record = [&record = record_, user, path, discarded, is_new = !found.exists] {
                if (is_new) {
                    record.add_created(path);
                }
                record.doubted_users.erase(user.name);
                std::erase(record.removed, path);
                if (!discarded.empty()) {
                    free_password(record, user.name, discarded);
                }
            };
        }
        if (found.differs_from_file && !found.stored_fingerprint.empty()) {
            add_replaced_password(record_, user.name, found.stored_fingerprint);
        }

        guard::UserChange change{.user = user.name,
                                 .kind = found.exists && found.differs_from_file ? replace : issue,
                                 .revoked = revoked,
                                 .discarded_password = discarded};
        if (change.revoked.empty()) {
            steps_.add(std::move(step), std::move(change), {}, user, found);
        } else {
            step.is_urgent = true;  // Its consent counts only in this pass.
            returning_.push_back({std::move(step), std::move(change), user, found});
        }
    }

    // Leaves out what the file gives back or opens without the code of its principal.
    guard::Consent settle_access(guard::AclChange& acls) {
        auto asked = guard::unconfirmed(effects_of(acls), {});
        for (const auto& user : returning_) {
            std::ranges::move(effects_of(user.change), std::back_inserter(asked));
        }
        const auto given = now_.is_new_file ? access_marks(declared_) : std::set<std::string>();
        // Outdated declarations are only compared, so nothing of this is sent.
        auto consent = report_.is_outdated ? guard::Consent::to_everything()
                                           : confirm_access(record_, asked, given, report_);
        record_.marks.insert(given.begin(), given.end());
        if ((!acls.revoked.empty() || !returning_.empty()) &&
            guard::unconfirmed(asked, consent).empty()) {
            record_.doubts_grants = false;
        }
        for (auto& [step, change, user, found] : returning_) {
            if (guard::unconfirmed(effects_of(change), consent).empty()) {
                steps_.add(std::move(step), std::move(change), consent, user, found);
            }
        }
        return consent;
    }

    // A consumer that joined now would start with the wrong settings, and keep that position.
    std::set<kafka::Acl> hold_for_groups(const guard::AclChange& acls) {
        std::set<kafka::Acl> held;
        for (const auto& group : now_.failed_groups) {
            const kafka::Acl named{
                .resource = kafka::acl_code(kafka::AclPart::resource, "GROUP").value_or(0),
                .name = group,
                .pattern = kafka::acl_code(kafka::AclPart::pattern, "LITERAL").value_or(0)};
            bool holds = false;
            for (const auto& acl : acls.added) {
                if (!is_deny(acl) && covers(acl, named) && !was_applied_.contains(acl)) {
                    held.insert(acl);
                    holds = true;
                }
            }
            if (holds) {
                report_.effects.push_back(
                    {.object = "group " + group,
                     .message = fmt::format("the new ACLs for group {} are created only when its "
                                            "settings are applied",
                                            group)});
            }
        }
        return held;
    }

    // A cluster without topics has no clients yet.
    void settle_added(guard::AclChange& acls) {
        const auto was_applied = [&](const kafka::Acl& acl) { return was_applied_.contains(acl); };
        const bool needs_none = std::ranges::all_of(acls.added, was_applied) ||
                                now_.is_about_to_deny || !kafka_.has_client_topics().value_or(true);
        for (const auto& acl : acls.added) {
            if (needs_none || was_applied(acl)) {
                acls.settled.insert(acl);
            }
        }
    }

    // `returning` are the ACLs for which the record has a revocation.
    void add_acl_step(guard::AclChange acls, const std::vector<kafka::Acl>& returning) {
        const auto consent = settle_access(acls);
        const auto withheld = withhold_unconfirmed(acls, consent, hold_for_groups(acls));
        for (const auto& acl : withheld.waiting) {
            record_.objects.acls->erase(acl);
        }
        // A later pass removes them like the ACLs of a deleted line.
        for (const auto& acl : withheld.stand_ins) {
            record_.objects.acls->insert(acl);
        }
        if (acls.added.empty() && acls.removed.empty()) {
            return;
        }
        // Their consent counts only in this pass, so they stay revoked until Kafka has them.
        std::set<std::string> confirmed;
        for (const auto& acl : returning) {
            if (acls.revoked.contains(acl)) {
                record_.add_removed(acl);
                confirmed.insert(acl_path(acl));
            }
        }
        const auto lines = describe_import({.new_acls = acls.added, .old_acls = acls.removed}, {});
        PlannedStep step{.subject = "ACLs", .planned = lines, .done = lines, .is_urgent = true};
        step.record = [&steps = steps_, has_all = withheld.waiting.empty(), confirmed] {
            steps.report().has_all_acls = has_all;
            steps.record().forget_removed(confirmed);
        };
        for (const auto& acl : acls.removed) {
            record_.add_removed(acl);
        }
        steps_.add(std::move(step), std::move(acls), consent);
    }

    // The deletion of a user also removes its undeclared allow ACLs, and opens no resource. They
    // are part of this change too, so that a preview lists them and the record keeps them revoked.
    void add_deleted_users_acls(guard::AclChange& acls) {
        if (leaving_.empty() || !present_.acls) {
            return;
        }
        acls.context = kafka_.acl_context();
        if (acls.context.users) {
            acls.context.users->insert("ballast-agent");
        }
        const auto own =
            guard::rights_to_remove_all(to_vector(leaving_), {.acls = present_.acls},
                                        acls.context.document.value_or(document::Document{}),
                                        {.acls = declared_acls(declared_).wanted})
                .acls;
        for (const auto& acl : own.removed) {
            granted_.erase(acl_path(acl));
            std::erase(acls.removed, acl);
            acls.removed.push_back(acl);
        }
        std::ranges::copy(own.added, std::back_inserter(acls.added));
    }

    void plan_access(const std::set<std::string>& spared) {
        auto plan = plan_declared_access(declared_, spared, present_, record_, report_);
        auto& acls = plan.acls;
        if (!acls.added.empty() || !acls.removed.empty()) {
            acls.context = kafka_.acl_context();
        }
        // What a restored record lists as applied may have been revoked since.
        const std::set<kafka::Acl> none;
        if (record_.standing == Standing::current) {
            was_applied_ = record_.objects.acls.value_or(none);
        }
        const auto returning = revocations_.mark(acls, was_applied_);
        settle_added(acls);
        for (const auto& acl : record_.removed.empty() ? none : plan.granted) {
            granted_.insert(acl_path(acl));
        }
        record_.objects.acls = std::move(plan.applied.acls);
        record_.objects.quotas = std::move(plan.applied.quotas);
        for (const auto& quota : plan.quotas) {
            const auto lines = describe_import({.quotas = {quota}}, {});
            steps_.add({.subject = lines.front(), .planned = lines, .done = lines}, quota, {});
        }
        for (const auto& user : declared_.users) {
            if (acls.context.users && !user.is_deleted) {
                acls.context.users->insert(user.name);
            }
        }
        add_deleted_users_acls(acls);
        add_acl_step(std::move(acls), returning);
    }
};

}  // namespace

void plan_access_steps(PassSteps& steps, const document::Declarations& declared,
                       const coordinator::Inventory& present, const AccessCircumstances& now) {
    AccessPlanner(steps, declared, present, now).plan();
}

}  // namespace ballast
