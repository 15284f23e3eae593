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
        preview.refuse(error);
    } else {
        preview.notes.push_back(error.message);
    }
}

// A refusal with an option does not hide what comes after it.
bool has_final_verdict(const Preview& preview) {
    return preview.changes_nothing ||
           std::ranges::any_of(preview.refusals,
                               [](const Objection& one) { return one.option.empty(); });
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
        preview.refuse(Objection{blocker.code.empty() ? refusal.error.code : blocker.code,
                                 blocker.message, advised_member(refusal.error)});
    }
    if (refusal.blockers.empty()) {
        preview.refuse(refusal.error);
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

boost::asio::awaitable<void> complete_change_preview(GateParts& parts,
                                                     const ReviewedChange& reviewed,
                                                     OperationRequest request, Asker asker,
                                                     Preview& preview) {
    if (!preview.losses.empty() && parts.disk_use) {
        const auto on_disks = describe_stored_data(co_await parts.disk_use());
        auto loss = preview.losses.begin();
        for (const auto& difference : reviewed.change.differences) {
            if (difference.may_lose && loss != preview.losses.end()) {
                *loss++ += "; " + describe_setting_reach(difference.parts.key, on_disks);
            }
        }
    }
    if (!preview.changes_nothing && asker == Asker::person && parts.may_apply) {
        if (const auto may = co_await parts.may_apply(reviewed.wanted); !may) {
            add_refusal_of_way(may.error(), request.is_session, preview);
        }
    }
    if (const auto current = check_base(parts, reviewed, request.work.document.against); !current) {
        add_refusal(current.error(), preview);
    }
    if (!has_final_verdict(preview)) {
        auto consenting = request;
        auto& work = consenting.work;
        work.document.accepts_loss = work.document.accepts_less_security = true;
        work.options.allow_client_errors = consenting.accepts_irreversible = true;
        if (const auto settled = settle_reviewed(parts, reviewed, std::move(consenting))) {
            request = *settled;
            request.work.document.accepts_less_security = false;
            add_unsafe_turns(parts, request, preview);
        } else {
            add_refusal(settled.error(), preview);
        }
    }
    add_obstacles(parts, request, {}, preview);
    for (auto& refusal : preview.refusals) {
        if (asker == Asker::cluster && refusal.option == "supersede") {
            refusal.option.clear();  // The request for a rollback has no such member.
        }
    }
}

}  // namespace ballast::coordinator
