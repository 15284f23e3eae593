#include "coordinator/admin/declared/declaration_pass.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/admin/declared/access_plan.hpp"
#include "coordinator/admin/declared/declaration_review.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/declared/overrides.hpp"
#include "coordinator/admin/declared/topic_plan.hpp"
#include "coordinator/admin/topics/import_plan.hpp"
#include "coordinator/guard/acl_words.hpp"

namespace ballast {
namespace {

using document::DeclaredTopic;
using document::DeclaredUser;

constexpr std::chrono::seconds kLongestPhase{15};

// The lines of current declarations say exactly who has access, so they need no further mark.
const guard::Consent kDeclaredAccess{.lockout = true, .less_security = true};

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

  private:
    DeclaredState& state_;
    AppliedRecord& record_;
    KafkaAdmin& kafka_;
    const Clock& clock_;
    const PassOptions& options_;
    DeclarationReport& report_;
    KafkaState present_;
    std::vector<PlannedStep> steps_;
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
        } else {
            record_.standing = Standing::outdated;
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
        std::set<std::string> spared;
        for (const auto& user : declared.users) {
            if (!plan_user(user)) {
                spared.insert(user.name);
            }
        }
        plan_access(declared, spared);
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

    void warn_of_new_grant(PlannedStep& step, const std::string& path, const std::string& what) {
        const bool was_removed = std::ranges::count(record_.removed, path) != 0;
        if (is_new_file_ && (was_removed || record_.standing == Standing::resuming)) {
            step.effects.push_back(
                {.object = path,
                 .message =
                     fmt::format("{} {} removed through Ballast, so this is a new grant", what,
                                 was_removed ? "was" : "is missing and may have been")});
        }
    }

    // Returns false if the user is marked for deletion but stays.
    bool plan_user(const DeclaredUser& user) {
        const auto found = kafka_.read_user(user, present_.inventory.logins);
        if (!found) {
            report_.add_failure("user " + user.name, found.error());
            return !user.is_deleted;
        }
        const auto path = user_path(user.name);
        if (!user.is_deleted) {
            if (!record_.overrides.contains(path)) {
                plan_credentials(user, *found);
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
        if (!record_.revoked_passwords.contains(name)) {
            record_.overrides.erase(password_path(user.name));
            return false;
        }
        auto& entry = record_.overrides[password_path(user.name)] = password_override(user.name);
        entry.declared = user.password_file;
        return true;
    }

    void plan_credentials(DeclaredUser user, UserState found) {
        using enum guard::UserChange::Kind;
        if (is_password_overridden(user, found)) {
            user.password_file.clear();
            found.differs_from_file = false;
        }
        const auto subject = "user " + user.name;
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
            step.record = [this, user] { record_.doubted_users.erase(user.name); };
        }
        if (!found.exists || found.needs_password) {
            warn_of_new_grant(step, user_path(user.name), subject);
        }
        step.validate = [this, user] { return kafka_.validate(user); };
        add(std::move(step),
            guard::UserChange{user.name, found.exists && found.differs_from_file ? replace : issue},
            kDeclaredAccess, user, found);
    }

    void plan_access(const document::Declarations& declared, const std::set<std::string>& spared) {
        auto plan = plan_declared_access(declared, spared, present_.inventory, record_, report_);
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
        auto& acls = plan.acls;
        if (acls.added.empty() && acls.removed.empty()) {
            return;
        }
        const auto lines = describe_import({.new_acls = acls.added, .old_acls = acls.removed}, {});
        PlannedStep step{.subject = "ACLs", .planned = lines, .done = lines, .is_urgent = true};
        step.record = [this] { report_.has_all_acls = true; };
        for (const auto& acl : acls.added) {
            warn_of_new_grant(step, acl_path(acl),
                              fmt::format("the ACL \"{}\"", describe_acl(acl)));
        }
        for (const auto& acl : acls.removed) {
            record_.add_removed(acl_path(acl));
        }
        acls.context = kafka_.acl_context();
        for (const auto& user : declared.users) {
            if (acls.context.users && !user.is_deleted) {
                acls.context.users->insert(user.name);
            }
        }
        add(std::move(step), std::move(acls), kDeclaredAccess);
    }
};

}  // namespace

Result<DeclarationReport> run_declaration_pass(DeclarationStore& store, KafkaAdmin& kafka,
                                               const Clock& clock, const PassOptions& options) {
    TRY(auto state, DeclaredState::load(store));
    TRY_VOID(state.save());  // The codes that a preview prints depend on a gap that is found now.
    if (options.file) {
        state.accept(*options.file, clock.wall());
        TRY_VOID(options.is_preview ? Result<void>() : state.save());
    }
    if (!state.declared) {
        return std::unexpected(state.declared.error());
    }
    DeclarationReport report;
    if (const auto done = DeclarationPass(state, kafka, clock, options, report).run(); !done) {
        report.waiting.push_back(done.error().message);
        report.reassignments.clear();
        report.has_all_acls = declared_acls(*state.declared).wanted.empty();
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
