#include "coordinator/admin/declared/declaration_pass.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/admin/declared/access_plan.hpp"
#include "coordinator/admin/declared/declaration_review.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/declared/overrides.hpp"
#include "coordinator/admin/declared/revocations.hpp"
#include "coordinator/admin/declared/topic_plan.hpp"
#include "coordinator/admin/topics/import_plan.hpp"
#include "coordinator/guard/acl_words.hpp"

namespace ballast {
namespace {

using document::DeclaredTopic;
using document::DeclaredUser;

constexpr std::chrono::seconds kLongestPhase{15};

struct PlannedStep {
    std::string subject;
    std::vector<std::string> planned = {};
    std::vector<std::string> done = {};
    std::function<Result<void>()> validate = [] { return Result<void>(); };
    std::function<void()> record = [] {};  // after the change
    // The marks whose consents end before the change is sent, so that a crash cannot repeat it.
    std::set<std::string> spends = {};
    bool is_urgent = false;
    guard::Effects effects = {};
    std::function<Result<void>()> send = {};
};

PlannedStep step_for(const std::string& subject, std::string_view verb, std::string_view past,
                     std::string_view details = "") {
    return {.subject = subject,
            .planned = {fmt::format("{} {}{}", verb, subject, details)},
            .done = {fmt::format("{} {}{}", past, subject, details)}};
}

// An ACL that is no longer declared is reported for as long as Kafka has it.
ReadScope scope_of(const document::Declarations& declared, const AppliedRecord& record) {
    const auto& applied = record.objects.acls;
    ReadScope scope{.topics = {},
                    .has_access = !declared.users.empty() || !declared.acls.empty() ||
                                  !declared.quotas.empty() || (applied && !applied->empty())};
    std::ranges::transform(declared.topics, std::back_inserter(scope.topics), &DeclaredTopic::name);
    return scope;
}

class DeclarationPass {
  public:
    DeclarationPass(DeclaredState& state, KafkaAdmin& kafka, const Clock& clock,
                    const PassOptions& options, DeclarationReport& report)
        : state_(state),
          record_(state.record),
          kafka_(kafka),
          clock_(clock),
          options_(options),
          report_(report) {}

    Result<void> run() {
        TRY(present_, kafka_.read(scope_of(*state_.declared, record_)));
        report_.is_compared = true;
        if (record_.standing == Standing::unproven) {
            TRY_VOID(judge_unproven());
        }
        report_.is_outdated = !state_.is_current();
        is_new_file_ = options_.file || accepts_marks(record_, clock_.wall());
        record_.accepts_marks_until = 0;
        plan();
        TRY_VOID(save());
        deadline_ = clock_.steady() + kLongestPhase;
        for (const auto& step : steps_) {
            if (const auto done = take(step); !done) {
                report_.add_failure(step.subject, done.error());
            }
        }
        if (postponed_ > 0) {
            report_.waiting.push_back(fmt::format("{} more changes {}", postponed_,
                                                  only_looks() ? "were not checked" : "are next"));
        }
        return save();
    }

    // Declarations that no pass has seen yet must be judged before a file replaces them.
    Result<void> judge_first() {
        TRY(present_, kafka_.read(scope_of(*state_.declared, record_)));
        return judge_unproven();
    }

  private:
    DeclaredState& state_;
    AppliedRecord& record_;
    KafkaAdmin& kafka_;
    const Clock& clock_;
    const PassOptions& options_;
    DeclarationReport& report_;
    KafkaState present_;
    std::vector<PlannedStep> steps_;
    // These users wait for the decision about the file's changes to access.
    struct ReturningUser {
        PlannedStep step;
        guard::UserChange change;
        DeclaredUser user;
        UserState found;
    };
    std::vector<ReturningUser> returning_;
    std::set<std::string> granted_;  // These rights are declared, and Kafka has them.
    TopicNames new_topics_;
    SteadyTime deadline_;
    bool is_new_file_ = false;
    int postponed_ = 0;

    bool only_looks() const { return options_.is_preview || report_.is_outdated; }
    Result<void> save() { return only_looks() ? Result<void>() : state_.save(); }

    bool has_time() {
        const bool is_over = clock_.steady() > deadline_;
        postponed_ += is_over ? 1 : 0;
        return !is_over;
    }

    // Declarations without a record are current in a new cluster, which has none of their objects.
    // So are those for which format 4 needed no record, if they would grant nothing.
    Result<void> judge_unproven() {
        const auto& declared = *state_.declared;
        const auto& inventory = present_.inventory;
        std::set<bool> exists;
        for (const auto& topic : declared.topics) {
            exists.insert(inventory.topics.contains(topic.name));
        }
        for (const auto& user : declared.users) {
            if (user.authentication != document::kExternalUser) {
                TRY(const auto found,
                    kafka_.read_user({.name = user.name, .is_deleted = true}, inventory.logins));
                exists.insert(found.exists);
            }
        }
        const auto acls = declared_acls(declared);
        for (const auto& acl : acls.wanted) {
            exists.insert(inventory.acls && inventory.acls->contains(acl));
        }
        if (!exists.contains(true) || (record_.gap.empty() && !exists.contains(false))) {
            record_.standing = Standing::current;
            record_.gap.clear();
            record_.doubts_grants = record_.has_dropped;
        } else {
            record_.standing = Standing::outdated;
            record_.doubts_grants = true;
        }
        return save();
    }

    Result<void> take(const PlannedStep& step) {
        if (!report_.is_outdated) {
            if (!step.is_urgent && !has_time()) {
                return {};
            }
            if (options_.is_preview || !step.spends.empty()) {
                TRY_VOID(step.validate());
            }
        }
        if (!only_looks()) {
            for (const auto& mark : step.spends) {
                record_.consents.erase(mark);
            }
            TRY_VOID(step.spends.empty() ? Result<void>() : save());
            TRY_VOID(step.send());
            step.record();
        }
        std::ranges::copy(only_looks() ? step.planned : step.done,
                          std::back_inserter(report_.done));
        std::ranges::copy(step.effects, std::back_inserter(report_.effects));
        return {};
    }

    template <class Change, class... Details>
    void add(PlannedStep step, Change change, const guard::Consent& consent,
             const Details&... details) {
        std::ranges::move(guard::effects_of(change), std::back_inserter(step.effects));
        auto approved = guard::approve(std::move(change), consent);
        if (!approved) {
            report_.add_failure(step.subject, approved.error());
            return;
        }
        step.send = [this, approval = *std::move(approved), details...] {
            return kafka_.send(approval, details...);
        };
        steps_.push_back(std::move(step));
    }

    void plan() {
        const auto& declared = *state_.declared;
        deadline_ = clock_.steady() + kLongestPhase;
        if (!report_.is_outdated) {
            end_outdated_overrides(record_, declared);
        }
        std::set<std::string> kept;
        for (const auto& topic : declared.topics) {
            if (const auto planned = plan_topic(topic); !planned) {
                report_.add_failure("topic " + topic.name, planned.error());
            }
            if (!topic.is_deleted) {
                kept.insert(topic.name);
            }
        }
        std::erase_if(record_.objects.topics,
                      [&](const auto& topic) { return !kept.contains(topic.first); });
        const Revocations revocations(record_, record_.doubts_grants);
        std::set<std::string> spared;
        for (const auto& user : declared.users) {
            if (!plan_user(user, revocations)) {
                spared.insert(user.name);
            }
        }
        plan_access(declared, spared, revocations);
        std::erase_if(record_.removed, [&](const auto& name) { return granted_.contains(name); });
        if (record_.standing == Standing::resuming) {
            record_.standing = Standing::current;
        }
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

    Result<void> plan_topic(const DeclaredTopic& topic) {
        EntryMarks marks(record_, is_new_file_, topic_path(topic.name), marks_of(topic),
                         topic.confirm);
        const auto listed = present_.topics.find(topic.name);
        const bool exists = listed != present_.topics.end() && !listed->second.partitions.empty();
        if (exists != present_.inventory.topics.contains(topic.name)) {
            return fail(ErrorKind::not_found, "it was deleted while it was being read");
        }
        if (topic.is_deleted) {
            // A deletion by ID can be repeated safely, so its consent lasts until the ID is gone.
            const auto id = exists ? listed->second.id : kafka::Uuid{};
            plan_deletion(marks, exists,
                          id == kafka::Uuid{} ? marks_of(topic) : std::set<std::string>(),
                          guard::TopicDeletion{topic.name, id});
            return {};
        }
        if (exists) {
            return plan_alteration(topic, listed->second, marks);
        }
        marks.finish(report_);
        return plan_creation(topic);
    }

    Result<void> plan_creation(const DeclaredTopic& topic) {
        TRY_VOID(new_topics_.add(topic.name));
        const auto creation = creation_of(topic);
        auto step = step_for("topic " + topic.name, "create", "created");
        step.validate = [this, creation] { return kafka_.validate(creation); };
        step.record = [this, topic] {
            record_.objects.topics[topic.name] = {.partitions = std::max(1, topic.partitions),
                                                  .replicas = std::max(1, topic.replicas),
                                                  .config = topic.config};
        };
        add(std::move(step), creation, {});
        return {};
    }

    Result<void> plan_alteration(const DeclaredTopic& topic, const kafka::Topic& listed,
                                 EntryMarks& marks) {
        const auto& known = present_.inventory.topics.at(topic.name);
        PresentTopic present{.description = {.topic = listed, .config = known.config},
                             .replicas = known.replicas,
                             .active_operation = options_.active_operation};
        end_overrides_of_other_topic(record_, topic.name, listed.id.text());
        const auto settings = declared_settings(topic, known.config, record_);
        if (!settings.config.empty() || !settings.unset.empty()) {
            // A mark counts only in this pass, so it cannot wait for the next one.
            if ((!is_new_file_ || topic.confirm.empty()) && !has_time()) {
                return {};
            }
            TRY(present.description, kafka_.describe(topic.name));
        }
        const auto plan = plan_declared_topic(topic, present, record_, marks, report_);
        const auto consent = marks.finish(report_);
        if (plan.replication) {
            TRY(auto approved, guard::approve(*plan.replication, consent));
            std::ranges::move(effects_of(*approved), std::back_inserter(report_.effects));
            report_.reassignments.push_back(std::move(approved));
        }
        auto step = step_for("topic " + topic.name, "alter", "altered",
                             " (" + join(describe_topic_change(plan.change), ", ") + ")");
        step.record = [this, plan] { record_.objects.topics[plan.change.topic] = plan.applied; };
        if (plan.change.is_empty()) {
            step.record();
            return {};
        }
        step.validate = [this, plan] { return kafka_.validate(plan.change); };
        for (const auto& effect : effects_of(plan.change)) {
            step.spends.insert(mark_name(topic_path(topic.name), effect.key, effect.to));
        }
        add(std::move(step), plan.change, consent);
        return {};
    }

    // Returns false if the user is marked for deletion but stays.
    bool plan_user(const DeclaredUser& user, const Revocations& revocations) {
        const auto found = kafka_.read_user(user, present_.inventory.logins);
        if (!found) {
            report_.add_failure("user " + user.name, found.error());
            return !user.is_deleted;
        }
        const auto path = user_path(user.name);
        if (!user.is_deleted) {
            if (!record_.overrides.contains(path)) {
                plan_credentials(user, *found, revocations);
            }
            return true;
        }
        const auto& acls = record_.objects.acls;
        const auto principal = "User:" + user.name;
        const bool has_acls = acls && !record_.deleted.contains("user " + user.name) &&
                              std::ranges::count(*acls, principal, &kafka::Acl::principal) != 0;
        EntryMarks marks(record_, is_new_file_, path, marks_of(user), user.confirm);
        const bool goes = plan_deletion(
            marks, found->exists || has_acls, marks_of(user),
            guard::UserChange{user.name, guard::UserChange::Kind::remove}, user, *found);
        if (goes && found->exists) {
            record_.add_removed(path);
        }
        return goes;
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
            record_.revoked_passwords.erase(name);
            std::erase(record_.removed, replaced);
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

    void plan_credentials(DeclaredUser user, UserState found, const Revocations& revocations) {
        using enum guard::UserChange::Kind;
        if (is_password_overridden(user, found)) {
            user.password_file.clear();
            found.differs_from_file = false;
        }
        const auto subject = "user " + user.name;
        const auto path = user_path(user.name);
        const bool creates = !found.exists || (found.needs_password && !found.is_in_kafka);
        if (!creates) {
            granted_.insert(path);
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
            step.record = [this, user, path] {
                record_.doubted_users.erase(user.name);
                std::erase(record_.removed, path);
            };
        }
        if (found.differs_from_file && !found.stored_fingerprint.empty()) {
            add_replaced_password(record_, user.name, found.stored_fingerprint);
        }
        step.validate = [this, user] { return kafka_.validate(user); };
        guard::UserChange change{.user = user.name,
                                 .kind = found.exists && found.differs_from_file ? replace : issue,
                                 .revoked = creates ? revocations.why_revoked(path) : ""};
        if (change.revoked.empty()) {
            add(std::move(step), std::move(change), {}, user, found);
        } else {
            step.is_urgent = true;  // Its consent counts only in this pass.
            returning_.push_back({std::move(step), std::move(change), user, found});
        }
    }

    // One mark confirms all that the file gives back or opens. Without it, those parts are left
    // out.
    guard::Consent settle_access(guard::AclChange& acls) {
        auto asked = guard::unconfirmed(effects_of(acls), {});
        for (const auto& user : returning_) {
            std::ranges::move(effects_of(user.change), std::back_inserter(asked));
        }
        const auto& mark = state_.declared->confirm_access;
        // Outdated declarations are only compared, so nothing of this is sent.
        const bool is_confirmed =
            asked.empty() || report_.is_outdated ||
            confirms_access(record_, asked, is_new_file_ ? mark : "", report_);
        if (is_new_file_ && !mark.empty()) {
            record_.marks.insert(mark);
        }
        guard::Consent consent;
        if (!is_confirmed) {
            for (const auto& acl : withhold_unconfirmed(acls)) {
                record_.objects.acls->erase(acl);
            }
            return consent;
        }
        if (!acls.revoked.empty() || !returning_.empty()) {
            record_.doubts_grants = false;
        }
        for (const auto& effect : asked) {
            consent.effects.insert(effect.id());
        }
        for (auto& [step, change, user, found] : returning_) {
            add(std::move(step), std::move(change), consent, user, found);
        }
        return consent;
    }

    void plan_access(const document::Declarations& declared, const std::set<std::string>& spared,
                     const Revocations& revocations) {
        auto plan = plan_declared_access(declared, spared, present_.inventory, record_, report_);
        auto& acls = plan.acls;
        // What a restored record lists as applied may have been revoked since.
        const std::set<kafka::Acl> none;
        const auto& applied = record_.objects.acls;
        revocations.mark(acls, applied && record_.standing == Standing::current ? *applied : none);
        for (const auto& acl : record_.removed.empty() ? none : plan.granted) {
            granted_.insert(acl_path(acl));
        }
        record_.objects.acls = std::move(plan.applied.acls);
        record_.objects.quotas = std::move(plan.applied.quotas);
        for (const auto& quota : plan.quotas) {
            const auto lines = describe_import({.quotas = {quota}}, {});
            add({.subject = lines.front(),
                 .planned = lines,
                 .done = lines,
                 .validate = [this, quota] { return kafka_.validate(quota); }},
                quota, {});
        }
        if (!acls.added.empty() || !acls.removed.empty()) {
            acls.context = kafka_.acl_context();
        }
        for (const auto& user : declared.users) {
            if (acls.context.users && !user.is_deleted) {
                acls.context.users->insert(user.name);
            }
        }
        const auto missing = acls.added.size();
        const auto consent = settle_access(acls);
        if (acls.added.empty() && acls.removed.empty()) {
            return;
        }
        const auto lines = describe_import({.new_acls = acls.added, .old_acls = acls.removed}, {});
        PlannedStep step{.subject = "ACLs", .planned = lines, .done = lines, .is_urgent = true};
        step.record = [this, has_all = acls.added.size() == missing, revoked = acls.revoked] {
            report_.has_all_acls = has_all;
            for (const auto& [acl, why] : revoked) {
                std::erase(record_.removed, acl_path(acl));
            }
        };
        for (const auto& acl : acls.removed) {
            record_.add_removed(acl_path(acl));
        }
        add(std::move(step), std::move(acls), consent);
    }
};

}  // namespace

Result<DeclarationReport> run_declaration_pass(DeclarationStore& store, KafkaAdmin& kafka,
                                               const Clock& clock, const PassOptions& options) {
    TRY(auto state, DeclaredState::load(store, options.file ? &*options.file : nullptr));
    // The codes that a preview prints depend on a gap that is found now.
    TRY_VOID(state.save());
    DeclarationReport report;
    if (options.file && state.declared && state.record.standing == Standing::unproven) {
        // If Kafka cannot be read, they count as outdated.
        (void)DeclarationPass(state, kafka, clock, options, report).judge_first();
    }
    const bool had_all_revocations = !state.record.has_dropped || !state.record.doubts_grants;
    if (options.file) {
        if (state.record.digest != digest_of(*options.file)) {
            report.changed_entries =
                declaration_changes(state.declared.value_or(document::Declarations{}),
                                    *options.file)
                    .size();
        }
        state.accept(*options.file, clock.wall());
        TRY_VOID(options.is_preview ? Result<void>() : state.save());
    }
    if (!state.declared) {
        return std::unexpected(state.declared.error());
    }
    if (const auto done = DeclarationPass(state, kafka, clock, options, report).run(); !done) {
        report.waiting.push_back(done.error().message);
        report.reassignments.clear();
        report.has_all_acls = declared_acls(*state.declared).wanted.empty();
    }
    // The coordinator's own pass finishes the work and updates `health`.
    if (options.file && !options.is_preview && report.changed_entries == 0 &&
        !(report.done.empty() && report.waiting.empty() && report.reassignments.empty())) {
        state.touch(clock.wall());
        (void)state.save();  // Otherwise, that pass comes within 30 seconds.
    }
    if (had_all_revocations && state.record.has_dropped && state.record.doubts_grants) {
        report.effects.push_back(dropped_revocations());
    }
    if (!state.why_incomplete.empty()) {
        report.waiting.push_back("the applied objects are not all recorded: " +
                                 state.why_incomplete);
    }
    if (report.is_outdated) {
        for (const auto& change : std::exchange(report.reassignments, {})) {
            report.done.push_back(
                fmt::format("give topic {} {} replicas", change->topic, change->to));
        }
    }
    for (const auto& [name, description] : listed_overrides(state.record)) {
        report.overrides.push_back(description);
    }
    return report;
}

}  // namespace ballast
