#include "coordinator/plan/changes/document_steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "common/document/brokers_listeners.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/document/listener_pairs.hpp"
#include "common/document/principals.hpp"

namespace ballast::coordinator {
namespace {

using document::Document;
using document::other_controller_port;
using document::other_replication_port;

// Of a key that turns TLS on or off: all take both ways, all go the other one, the first one
// closes.
enum class Stage { rest, opens, moves, closes };

Stage next_stage(bool before, bool after, bool took_both) {
    if (before == after) {
        return took_both ? Stage::closes : Stage::rest;
    }
    return took_both ? Stage::moves : Stage::opens;
}

bool takes_both(Stage stage) {
    return stage == Stage::opens || stage == Stage::moves;
}

// Brokers meet in the same way, or none reaches another: the other way is a second port.
void rest_replication(const Document& present, Document& wanted) {
    const auto& before = present.security;
    auto& after = wanted.security;
    after.replication_moves = false;
    after.replication_port = before.replication_tls == after.replication_tls
                                 ? before.replication_port
                                 : other_replication_port(before.replication_port);
    after.controller_port =
        before.replication_tls == after.replication_tls || has_zookeeper(present)
            ? before.controller_port
            : other_controller_port(before.controller_port);
}

// The controllers' listeners take the same steps, in the same restarts.
std::string with_controllers(const Document& from, Stage stage, std::string of_brokers) {
    if (has_zookeeper(from)) {
        return of_brokers;
    }
    const int other = other_controller_port(from.security.controller_port);
    return fmt::format("{}, and controllers {} port {}", of_brokers,
                       stage == Stage::opens   ? "open"
                       : stage == Stage::moves ? "move to"
                                               : "close",
                       other);
}

std::string step_replication(const Document& from, Document& next) {
    const auto& before = from.security;
    auto& after = next.security;
    const int other = other_replication_port(before.replication_port);
    const auto stage =
        next_stage(before.replication_tls, after.replication_tls, before.replication_moves);
    after.replication_moves = after.replication_moves || takes_both(stage);
    switch (stage) {
        case Stage::rest:
            return {};
        case Stage::opens:
            after.replication_tls = before.replication_tls;
            after.replication_port = before.replication_port;
            after.controller_port = before.controller_port;
            return with_controllers(
                from, stage,
                fmt::format("brokers open port {} for inter-broker communication", other));
        case Stage::moves:
            return with_controllers(
                from, stage,
                fmt::format("inter-broker communication moves to port {}, {}", other,
                            after.replication_tls ? "over TLS" : "in plaintext"));
        case Stage::closes:
            return with_controllers(from, stage, fmt::format("brokers close port {}", other));
    }
    return {};
}

// ZooKeeper's servers take both on one port of theirs, and have two for clients.
void rest_zookeeper(const Document& /*present*/, Document& wanted) {
    wanted.security.zookeeper_moves = false;
}

std::string step_zookeeper(const Document& from, Document& next) {
    const auto& before = from.security;
    auto& after = next.security;
    const bool to_tls = after.zookeeper_tls;
    const auto stage = next_stage(before.zookeeper_tls, to_tls, before.zookeeper_moves);
    after.zookeeper_moves = after.zookeeper_moves || takes_both(stage);
    if (!to_tls && takes_both(stage)) {  // The servers still have TLS, which not every version can.
        next.zookeeper.version = from.zookeeper.version;
    }
    switch (stage) {
        case Stage::rest:
            return {};
        case Stage::opens:
            after.zookeeper_tls = before.zookeeper_tls;
            return to_tls ? "ZooKeeper also accepts TLS connections"
                          : "ZooKeeper also accepts plaintext connections";
        case Stage::moves:
            return to_tls ? "ZooKeeper and the brokers switch to TLS"
                          : "ZooKeeper and the brokers switch to plaintext";
        case Stage::closes:
            return to_tls ? "ZooKeeper accepts only TLS connections"
                          : "ZooKeeper closes its TLS port";
    }
    return {};
}

// A listener that becomes reachable from outside waits until the authorizer denies by default.
void postpone_exposure(const Document& from, Document& next) {
    const auto is_newly_exposed = [&](const document::Listener& listener) {
        const auto before =
            std::ranges::find(from.kafka.listeners, listener.name, &document::Listener::name);
        return listener.type != "internal" &&
               (before == from.kafka.listeners.end() || before->type == "internal");
    };
    auto postponed = next;
    postponed.kafka.listeners = from.kafka.listeners;
    if (std::ranges::any_of(next.kafka.listeners, is_newly_exposed) &&
        document::check(postponed).empty()) {
        next = std::move(postponed);
    }
}

// ACLs can only be created once there is an authorizer, so it denies nobody at first.
std::string step_authorization(const Document& from, Document& next) {
    auto& after = next.authorization;
    if (after.is_on && !after.allow_everyone && !has_authorizer(from)) {
        after.allow_everyone = true;
        postpone_exposure(from, next);
        return "the authorizer starts and allows whatever has no ACL, and the declared ACLs are "
               "created";
    }
    return begins_to_deny(from, next) ? "the authorizer denies whatever no ACL allows" : "";
}

// A key that changes in steps.
struct Row {
    std::string_view keys;  // of all that the row changes begin so
    // Leaves nothing in `wanted` that is for the way alone.
    void (*rest)(const Document& present, Document& wanted);
    // `next` has what is wanted. Puts there what is next to `from`, and says what that changes;
    // empty: nothing.
    std::string (*step)(const Document& from, Document& next);
};
constexpr std::array kRows{
    Row{.keys = "tls.replication", .rest = rest_replication, .step = step_replication},
    Row{.keys = "tls.zookeeper", .rest = rest_zookeeper, .step = step_zookeeper},
};
constexpr std::size_t kMostSteps = 10;  // a row that does not come to an end is a mistake

}  // namespace

Document at_rest(const Document& present, Document wanted) {
    for (const auto& row : kRows) {
        row.rest(present, wanted);
    }
    wanted.security.shares_listener_settings = shares_listener_settings_after(present, wanted);
    return wanted;
}

std::vector<DocumentOnTheWay> documents_between(const Document& from, const Document& to) {
    std::vector<DocumentOnTheWay> way;
    const auto end = document::revision(to);
    do {
        const auto& before = way.empty() ? from : way.back().document;
        DocumentOnTheWay next{.document = to, .what = {}};
        next.what = step_authorization(before, next.document);
        for (const auto& row : kRows) {
            const auto what = row.step(before, next.document);
            next.what += next.what.empty() || what.empty() ? what : "; " + what;
        }
        if (auto& security = next.document.security;
            security.replication_moves && !to.security.replication_moves) {
            security.shares_listener_settings = needs_shared_listener_settings(next.document);
        }
        way.push_back(std::move(next));
    } while (document::revision(way.back().document) != end && way.size() < kMostSteps);
    // A cluster is strict only once all that this promises holds.
    for (std::size_t i = 0; to.mode == document::SecurityMode::strict && i + 1 < way.size(); ++i) {
        way[i].document.mode =
            from.mode == document::SecurityMode::strict ? document::SecurityMode::open : from.mode;
    }
    return way;
}

bool begins_to_deny(const Document& from, const Document& to) {
    return from.authorization.allow_everyone && to.authorization.is_on &&
           !to.authorization.allow_everyone;
}

bool change_in_steps(const Document& from, const Document& to) {
    return std::ranges::any_of(document::differences(from, to), [](const std::string& what) {
        return std::ranges::any_of(kRows,
                                   [&](const Row& row) { return what.starts_with(row.keys); });
    });
}

}  // namespace ballast::coordinator
