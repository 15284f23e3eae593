#include "coordinator/upkeep/declarations_keeper.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/collect.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/admin/declared/declaration_pass.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/admin/declared/overrides.hpp"
#include "coordinator/admin/declared/topic_plan.hpp"
#include "coordinator/plan/changes/document_steps.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/upkeep/new_brokers.hpp"
#include "coordinator/upkeep/pass_schedule.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

constexpr std::chrono::seconds kFilePeriod{2};

Notice pending_notice(const std::string& what, Notice::Outlook outlook) {
    return {.code = kDeclarationsPending,
            .message = "some declarations are not applied yet: " + what,
            .next_step = "wait; the coordinator keeps trying",
            .outlook = outlook};
}

std::vector<Notice> notices_of(const DeclarationReport& report) {
    std::vector<Notice> notices;
    if (!report.overrides.empty()) {
        notices.push_back(
            {.code = "DECLARATION_OVERRIDDEN",
             .message = "some changes override the declarations: " + summary_of(report.overrides),
             .next_step = "declare these changes, or end them with `ballast overrides list` and "
                          "`ballast overrides drop NAME`"});
    }
    if (report.is_outdated) {
        const auto others = report.refused.size() + report.drift.size();
        auto differences = report.done;
        if (others > 0) {
            differences.push_back("leave " + counted(others, "difference"));
        }
        notices.push_back(
            {.code = "DECLARATIONS_OUTDATED",
             .message = "the declarations are not applied, because they or their record were "
                        "restored, moved or lost; " +
                        (differences.empty() ? "Kafka matches them"
                                             : "applying them would: " + summary_of(differences)),
             .next_step =
                 "check your current file with `ballast diff`, and then run `ballast apply`; in "
                 "Kubernetes, that file is /cluster/cluster.yaml in the coordinator's pod",
             // A certificate that is due for renewal is such a change too.
             .degrades = !report.done.empty()});
        return notices;
    }
    auto refused = report.refused;
    // It has no outlook, because it must not hold up a rollback to values without a new user.
    if (std::erase(refused, report.dropped_users) > 0) {
        notices.push_back({.code = "USER_NOT_DECLARED",
                           .message = report.dropped_users,
                           .next_step = "delete them, keep them unmanaged, or declare them again",
                           .degrades = true});
    }
    if (!refused.empty()) {
        notices.push_back({.code = "DECLARATION_REFUSED",
                           .message = "some declarations are refused: " + summary_of(refused),
                           .next_step = "correct or confirm them in cluster.yaml or in your values",
                           .outlook = Notice::Outlook::refused});
    }
    if (!report.waiting.empty()) {
        notices.push_back(pending_notice(summary_of(report.waiting), Notice::Outlook::retried));
    }
    if (!report.drift.empty()) {
        notices.push_back(
            {.code = "DECLARATION_DRIFT",
             .message = "Kafka differs from the declarations: " + summary_of(report.drift),
             .next_step =
                 "declare these changes, or undo them with `ballast topic alter`, `ballast "
                 "acl remove` or `ballast quota set`"});
    }
    return notices;
}

// Starts the first reassignment that can start, and adds the others to the report.
net::awaitable<void> start_reassignment(const DeclarationParts& parts, DeclarationReport& report) {
    for (const auto& approved : report.reassignments) {
        const auto& topic = approved->topic;
        const int replicas = approved->to;
        OperationRequest request;
        request.work.kind = OperationKind::rebalance;
        request.rebalance = {.topic = topic,
                             .replicas = replicas,
                             .accepts_fewer_replicas = replicas < approved->from};
        request.by = kByDeclarations;
        request.reason = fmt::format("topic {} is declared with {} replicas", topic, replicas);
        request.subject = fmt::format("replicas {} {}", topic, replicas);
        const auto subject = request.reason + ", ";
        const auto& all = parts.book.all();
        const auto last = std::find_if(all.rbegin(), all.rend(), [&](const Operation& operation) {
            return operation.subject == request.subject;
        });
        if (last != all.rend() && last->state == OperationState::cancelled) {
            // An earlier release started it, or the coordinator ended before it recorded the start.
            const auto id = last->id;
            report.refused.push_back(unfinished_reassignment(topic, replicas, id));
            (void)co_await parts.administer([&](const AdminCluster& cluster) {
                return record_reassignments(
                    Overrides(open_declarations(cluster, StoreUse::changes)), {{topic, replicas}},
                    id);
            });
        } else if (const auto* const active = parts.book.active()) {
            report.waiting.push_back(subject + "and " + active->id + " has not finished");
        } else {
            const auto begun = co_await parts.begin(std::move(request));
            report.waiting.push_back(subject + (begun ? "and " + begun->id + " has started"
                                                      : "but " + begun.error().message));
        }
    }
}

bool will_begin_to_deny(const Operation* active) {
    if (active == nullptr || active->work.document.later.empty()) {
        return false;
    }
    const auto present = document::read_accepted(active->work.document.text, "");
    const auto last = document::read_accepted(active->work.document.later.back().text, "");
    return present && last && begins_to_deny(*present, *last);
}

Result<DeclarationReport> apply_stored_declarations(const AdminCluster& cluster,
                                                    bool is_about_to_deny) {
    TRY(const auto store, open_declarations(cluster, StoreUse::changes));
    ClusterKafka kafka(cluster);
    return run_declaration_pass(*store, kafka, SystemClock(),
                                {.active_operation = cluster.active_operation,
                                 .holds_topics = cluster.holds_topics,
                                 .is_about_to_deny = is_about_to_deny});
}

// In Kubernetes, there is no file until the gate has accepted the chart's configuration.
Result<std::string> read_stored_text(const ClusterFolder& folder) {
    auto text = read_file(folder.root / kDeclarationsFile);
    if (!text && !read_file(folder.root / kChartDeclarations).value_or("").empty()) {
        return fail(ErrorKind::refused, "the configuration in the chart's values is not accepted");
    }
    return text;
}

// Nobody sees a preview of what Helm applies, so the event has the warnings too.
std::string event_of_pass(const DeclarationReport& report) {
    if (report.done.empty() || report.is_outdated) {
        return {};
    }
    const auto warnings = to_vector(report.effects, &guard::Effect::message);
    return "applied declarations: " + summary_of(report.done) +
           (warnings.empty() ? "" : ". Warning: " + summary_of(warnings));
}

net::awaitable<PassOutcome> keep_once(const DeclarationParts& parts, SteadyTime first_response,
                                      std::set<std::string>& announced) {
    if (!check_state_current(parts.upkeep.views.view())) {
        co_return PassOutcome::unfinished;
    }
    const auto awaited = awaited_new_brokers(parts.upkeep.views.view(),
                                             parts.upkeep.clock.steady() - first_response);
    if (!awaited.empty()) {
        parts.upkeep.set_notices({pending_notice(
            "these brokers have not started: " + join(awaited, ", "), Notice::Outlook::retried)});
        co_return PassOutcome::unfinished;
    }
    DeclarationReport report;
    const bool is_about_to_deny = will_begin_to_deny(parts.book.active());
    const auto ran = co_await parts.administer([&](const AdminCluster& cluster) {
        // A batch that Kafka keeps refusing is announced only once.
        const auto before = std::exchange(announced, {});
        auto own = cluster;
        own.record_event = [&](const std::string& event) {
            if (!before.contains(event)) {
                cluster.record_event(event);
            }
            announced.insert(event);
        };
        auto passed = apply_stored_declarations(own, is_about_to_deny);
        report =
            passed ? *std::move(passed) : DeclarationReport{.waiting = {passed.error().message}};
        return event_of_pass(report);
    });
    if (!ran) {
        report.waiting.push_back(ran.error().message);
    }
    parts.upkeep.views.own().awaits_acls = !report.has_all_acls;
    const bool is_scheduled =
        !report.reassignments.empty() && !parts.upkeep.platform.is_in_maintenance_window();
    if (!is_scheduled) {
        co_await start_reassignment(parts, report);
    }
    auto notices = notices_of(report);
    if (is_scheduled) {
        notices.push_back(
            pending_notice("a new replication factor waits for the maintenance window",
                           Notice::Outlook::scheduled));
    }
    parts.upkeep.set_notices(std::move(notices));
    if (report.waiting.empty() || report.is_outdated) {
        co_return PassOutcome::complete;
    }
    // An operation may be enabling the authorizer, which locks clients out until they have ACLs.
    const bool is_urgent = !report.has_all_acls && parts.book.active() != nullptr;
    co_return report.done.empty() && !is_urgent ? PassOutcome::blocked : PassOutcome::unfinished;
}

}  // namespace

net::awaitable<void> keep_declarations(DeclarationParts parts) {
    std::set<std::string> announced;
    const auto& upkeep = parts.upkeep;
    const auto report_unread = [&](const std::string& why =
                                       "they have not been compared with Kafka") {
        upkeep.views.own().awaits_acls = true;
        upkeep.set_notices({pending_notice(why, Notice::Outlook::retried)});
    };
    std::optional<std::string> seen;
    std::optional<SteadyTime> first_response;  // of Kafka
    PassSchedule schedule;
    bool had_operation = false;
    report_unread();
    for (;;) {
        const auto text =
            co_await run_blocking(upkeep.disk, [&] { return read_stored_text(parts.folder); });
        const bool has_metadata = has_fresh_metadata(upkeep.views.view());
        if (has_metadata && !first_response) {
            first_response = upkeep.clock.steady();
        }
        if (!text && text.error().kind == ErrorKind::not_found) {
            if (std::exchange(seen, "") != "") {
                upkeep.set_notices({});
            }
            upkeep.views.own().awaits_acls = false;
        } else if (!text) {
            seen.reset();
            report_unread(text.error().message);
        } else {
            if (std::exchange(seen, *text) != *text) {
                schedule = {};
                report_unread();
            }
            // A reassignment may have waited for that operation.
            if (const bool has_operation = parts.book.active() != nullptr;
                std::exchange(had_operation, has_operation) && !has_operation) {
                schedule = {};
            }
            if (schedule.is_due(upkeep.clock.steady()) && has_metadata) {
                const auto outcome = co_await keep_once(parts, *first_response, announced);
                schedule.note(outcome, upkeep.clock.steady());
            }
        }
        co_await async_pause(kFilePeriod);
    }
}

}  // namespace ballast::coordinator
