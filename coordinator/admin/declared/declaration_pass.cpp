#include "coordinator/admin/declared/declaration_pass.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "common/base/text.hpp"
#include "coordinator/admin/declared/access_steps.hpp"
#include "coordinator/admin/declared/declaration_review.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/declared/dropped_users.hpp"
#include "coordinator/admin/declared/group_steps.hpp"
#include "coordinator/admin/declared/overrides.hpp"
#include "coordinator/admin/declared/revocations.hpp"
#include "coordinator/admin/declared/topic_plan.hpp"

namespace ballast {
namespace {

using document::DeclaredTopic;

constexpr std::chrono::seconds kLongestPhase{15};

// An ACL that is no longer declared is reported for as long as Kafka has it.
ReadScope scope_of(const document::Declarations& declared, const AppliedRecord& record) {
    const auto& applied = record.objects.acls;
    ReadScope scope{.topics = {},
                    .has_access = !declared.users.empty() || !declared.acls.empty() ||
                                  !declared.quotas.empty() || !record.users.empty() ||
                                  (applied && !applied->empty())};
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
          report_(report),
          steps_(state.record, kafka, report) {}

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
        const auto& changes = steps_.changes();
        for (const auto batch : kafka_.batches_of(changes)) {
            take(batch, static_cast<std::size_t>(batch.data() - changes.data()));
        }
        if (postponed_ > 0) {
            report_.waiting.push_back(fmt::format("{} more changes {}", postponed_,
                                                  only_looks() ? "were not checked" : "are next"));
        }
        TRY_VOID(save());
        await_deleted_users();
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
    PassSteps steps_;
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

    // A deletion is not done while a broker may still admit the user, whichever pass has made it.
    void await_deleted_users() {
        auto& users = record_.open_deletions;
        for (const auto& [user, left] : users) {
            if (!left.empty()) {
                report_.refused.push_back(
                    fmt::format("user {}: {}. Remove its entry to accept that", user, left));
            }
        }
        if (only_looks() || users.empty()) {
            return;
        }
        const auto errors = kafka_.await_revocations(to_vector(users | std::views::keys));
        for (const auto& error : errors) {
            report_.add_failure("deleted users", error);
        }
        std::erase_if(users, [&](const auto& one) { return errors.empty() && one.second.empty(); });
    }

    using StepNumbers = std::vector<std::size_t>;

    std::vector<ApprovedChange> changes_of(const StepNumbers& numbers) const {
        return to_vector(numbers, [&](std::size_t number) { return steps_.changes()[number]; });
    }

    // A step that spends a consent goes alone, so that one failure cannot cost many consents.
    // Deletions of users go together, because the last of them must not keep its access for long.
    void take(ChangeBatch batch, std::size_t first) {
        StepNumbers together;
        for (auto number = first; number < first + batch.size(); ++number) {
            if (only_looks() || steps_.all()[number].spends.empty() ||
                std::holds_alternative<DeclaredUserChange>(steps_.changes()[number])) {
                together.push_back(number);
            } else {
                take_together(std::exchange(together, {}));
                take_together({number});
            }
        }
        take_together(std::move(together));
    }

    void take_together(StepNumbers due) {
        const auto& steps = steps_.all();
        std::erase_if(due, [&](std::size_t number) {
            return !report_.is_outdated && !steps[number].is_urgent && !has_time();
        });
        Outcomes outcomes(due.size());
        // Kafka counts a validation against controller_mutation_rate, so it is not done needlessly.
        const auto needs_check = [&](std::size_t number) {
            return !report_.is_outdated &&
                   (options_.is_preview ? options_.validates : !steps[number].spends.empty());
        };
        continue_batch(due, outcomes, needs_check, [&](const StepNumbers& left) {
            return kafka_.validate_batch(changes_of(left));
        });
        if (!only_looks()) {
            continue_batch(due, outcomes, [&](const StepNumbers& left) { return send(left); });
        }
        for (std::size_t i = 0; i < due.size(); ++i) {
            finish(due[i], outcomes[i]);
        }
    }

    Outcomes send(const StepNumbers& numbers) {
        bool spends = false;
        for (const auto number : numbers) {
            for (const auto& mark : steps_.all()[number].spends) {
                record_.consents.erase(mark);
                spends = true;
            }
        }
        const auto saved = spends ? save() : Result<void>();
        return saved ? kafka_.send_batch(changes_of(numbers)) : Outcomes(numbers.size(), saved);
    }

    void finish(std::size_t number, const Result<void>& outcome) {
        const auto& step = steps_.all()[number];
        const auto* const user = std::get_if<DeclaredUserChange>(&steps_.changes()[number]);
        // With this code, the user is deleted, and repeating that would not help.
        if (!outcome && user != nullptr && outcome.error().code == "REVOCATION_NOT_ENFORCED") {
            record_.open_deletions[user->user.name] = outcome.error().message;
        } else if (!outcome) {
            report_.add_failure(step.subject, outcome.error());
            return;
        }
        if (!only_looks()) {
            step.record();
        }
        std::ranges::copy(only_looks() ? step.planned : step.done,
                          std::back_inserter(report_.done));
        std::ranges::copy(step.effects, std::back_inserter(report_.effects));
    }

    void plan() {
        const auto& declared = *state_.declared;
        deadline_ = clock_.steady() + kLongestPhase;
        if (!report_.is_outdated) {
            end_outdated_overrides(record_, declared);
        }
        // A consumer may join as soon as its topic and ACLs exist, and its start is then fixed.
        const AccessCircumstances circumstances{
            .is_new_file = is_new_file_,
            .is_about_to_deny = options_.is_about_to_deny,
            .failed_groups = plan_group_steps(steps_, declared, is_new_file_)};
        kafka_.will_describe(to_vector(declared.topics, &DeclaredTopic::name));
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
        // This comes first, because the next call spends the file's codes.
        if (!report_.is_outdated) {
            const auto dropped = read_dropped_users(kafka_, record_, declared, present_.inventory);
            report_.dropped_users = settle_dropped_users(record_, declared, dropped, is_new_file_);
        }
        plan_access_steps(steps_, declared, present_.inventory, circumstances);
        remember_users(record_, declared);
        if (!report_.dropped_users.empty()) {
            report_.refused.push_back(report_.dropped_users);
        }
        if (record_.standing == Standing::resuming) {
            record_.standing = Standing::current;
        }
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
            steps_.plan_deletion(marks, exists,
                                 id == kafka::Uuid{} ? marks_of(topic) : std::set<std::string>(),
                                 guard::TopicDeletion{topic.name, id});
            return {};
        }
        if (exists) {
            return plan_alteration(topic, listed->second, marks);
        }
        marks.finish(report_);
        if (options_.holds_topics) {
            return fail(ErrorKind::unreachable,
                        "it is created once the brokers of the same file have joined or left");
        }
        return plan_creation(topic);
    }

    Result<void> plan_creation(const DeclaredTopic& topic) {
        TRY_VOID(new_topics_.add(topic.name));
        const auto creation = creation_of(topic);
        auto step = step_for("topic " + topic.name, "create", "created");

        step.record = [this, topic] {
            record_.add_created(topic_path(topic.name));
            record_.objects.topics[topic.name] = {.partitions = std::max(1, topic.partitions),
                                                  .replicas = std::max(1, topic.replicas),
                                                  .config = topic.config};
        };
        steps_.add(std::move(step), creation, {});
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

        for (const auto& effect : effects_of(plan.change)) {
            step.spends.insert(mark_name(topic_path(topic.name), effect.key, effect.to));
        }
        steps_.add(std::move(step), plan.change, consent);
        return {};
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
