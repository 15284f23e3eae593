#include "coordinator/reconcile/gate/gate_preview.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/advice.hpp"
#include "common/base/plural.hpp"
#include "common/base/units.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/model/agentless_errors.hpp"
#include "coordinator/operations/journal/outdated.hpp"

namespace ballast::coordinator {
namespace {

// With Helm, or without the right to change an attached cluster, a dry run is how users check a
// change that they then make in another way. Only a browser would send the request next.
void add_refusal_of_way(const Error& error, bool is_session, Preview& preview) {
    if (is_session) {
        add_objection(preview, error);
    } else {
        preview.notes.push_back(error.message);
    }
}

// A refusal with an option does not hide what comes after it.
bool has_final_verdict(const Preview& preview) {
    return preview.changes_nothing ||
           std::ranges::any_of(preview.refusals, [](const Objection& one) {
               return one.option.empty() && !refuses_one_declaration(one);
           });
}

std::string describe_stored_data(const std::map<std::int32_t, DiskUse>& disks) {
    std::set<std::string_view> topics;
    std::int64_t bytes = 0;
    for (const auto& [broker, disk] : disks) {
        bytes += disk.bytes;
        for (const auto& [topic, sizes] : disk.partitions) {
            topics.insert(topic);
        }
    }
    topics.erase(kafka::kCanaryTopic);
    return disks.empty() ? "no broker has reported how much data it has"
                         : fmt::format("the brokers have {} with {} on their disks",
                                       counted(topics.size(), "topic"), rounded_size(bytes));
}

// The brokers' disks say nothing about what is in tiered storage.
std::string describe_setting_reach(const std::string& key, const std::string& on_disks) {
    if (key.starts_with("kafka.config.offsets.")) {
        return "it can affect the committed offsets of every group";
    }
    return key.contains("remote") || key.contains("rsm.") || key.contains("rlmm.")
               ? "it can affect all records that are only in tiered storage"
               : on_disks + ", not counting tiered storage";
}

}  // namespace

OperationRequest asked_by(const http::Peer& peer, Work work) {
    return {.work = std::move(work), .by = peer.name, .is_session = peer.is_session};
}

void add_refusal(const Refusal& refusal, Preview& preview) {
    for (const auto& blocker : refusal.blockers) {
        add_objection(preview, Objection{blocker.code.empty() ? refusal.error.code : blocker.code,
                                         blocker.message, advised_member(refusal.error)});
    }
    if (refusal.blockers.empty()) {
        add_objection(preview, refusal.error);
    }
}

void add_obstacles(const GateParts& parts, const OperationRequest& wanted, const std::string& body,
                   Preview& preview) {
    const auto view = parts.view();
    if (preview.object.empty()) {
        preview.object = "cluster " + view->cluster;
    }
    if (preview.changes_nothing) {
        return;
    }
    const auto kind = wanted.work.kind;
    for (const auto& may : {check_session_may(wanted, body), check_may_act(kind, *view),
                            check_agent_versions(kind, *view)}) {
        if (!may) {
            add_refusal_of_way(may.error(), wanted.is_session || may.error().code != kReadOnly,
                               preview);
        }
    }
    if (const auto room = parts.operations.book().check_has_room(wanted, *view); !room) {
        add_refusal(room.error(), preview);
    }
}

void add_unsafe_turns(const GateParts& parts, const OperationRequest& wanted, Preview& preview) {
    if (has_final_verdict(preview)) {
        return;
    }
    if (const auto plan = plan_turns(wanted, *parts.view()); !plan) {
        add_refusal(plan.error(), preview);
    }
}

boost::asio::awaitable<guard::Effects> with_amounts(GateParts& parts, guard::Effects effects) {
    std::string on_disks;
    for (auto& effect : effects) {
        if (effect.risk() == Risk::loss && parts.disk_use) {
            if (on_disks.empty()) {
                on_disks = describe_stored_data(co_await parts.disk_use());
            }
            effect.message += "; " + describe_setting_reach(effect.key, on_disks);
        }
    }
    co_return effects;
}

boost::asio::awaitable<void> add_verdict_on_settings(GateParts& parts, const ChangePlan& plan,
                                                     OperationRequest request, Asker asker,
                                                     Preview& preview) {
    if (asker == Asker::person && parts.may_apply) {
        if (const auto may = co_await parts.may_apply(plan.wanted); !may) {
            add_refusal_of_way(may.error(), request.is_session, preview);
        }
    }
    if (!has_final_verdict(preview)) {
        auto consenting = request;
        consenting.consent = guard::Consent::to_everything();
        if (const auto settled = settle_settings(parts, plan, std::move(consenting))) {
            request = *settled;
            request.consent = {};
            add_unsafe_turns(parts, request, preview);
        } else {
            add_refusal(settled.error(), preview);
        }
    }
    add_obstacles(parts, request, {}, preview);
    for (auto& refusal : preview.refusals) {
        if ((asker == Asker::cluster || plan.scales) && refusal.option == "supersede") {
            refusal.option.clear();  // A rollback or a scaling replaces no operation.
        }
    }
}

}  // namespace ballast::coordinator
