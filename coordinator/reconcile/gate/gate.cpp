#include "coordinator/reconcile/gate/gate.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include <set>
#include "common/base/json.hpp"
#include "common/net/pause.hpp"
#include "coordinator/guard/effect.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/reconcile/gate/configuration_gate.hpp"
#include "coordinator/reconcile/gate/migration_gate.hpp"
#include "coordinator/reconcile/gate/rebalance_gate.hpp"
#include "coordinator/reconcile/gate/staged_gate.hpp"
#include "coordinator/reconcile/gate/version_change.hpp"
#include "coordinator/reconcile/irreversible.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

// A coordinator that has just started needs a moment to compare its state with the nodes.
net::awaitable<Result<void>> await_right_to_act(GateParts& parts, OperationKind kind) {
    constexpr int kTries = 25;
    for (int tries = 0;; ++tries) {
        auto may = parts.view() ? check_may_act(kind, *parts.view()) : Result<void>();
        if (may || may.error().code != "NOT_KNOWN" || tries == kTries) {
            co_return may;
        }
        co_await async_pause(std::chrono::milliseconds{200});
    }
}

// A coordinator that has just started has not asked the agents yet.
net::awaitable<Result<void>> await_agent_versions(GateParts& parts, OperationKind kind) {
    const auto is_unasked = [](const NodeView& node) {
        return !node.heard && node.silence.empty();
    };
    if (!parts.view() || std::ranges::any_of(parts.view()->nodes, is_unasked)) {
        co_await parts.catch_up();
    }
    co_return parts.view() ? check_agent_versions(kind, *parts.view()) : Result<void>();
}

guard::OperationRisks risks_of(const OperationRequest& wanted, const std::string& body) {
    const auto root = parse_json(body, {.bytes = body.size()}).value_or(Json::objectValue);
    const auto given = guard::read_consent(root).value_or(guard::Consent());
    const auto kind = wanted.work.kind;
    return {.less_security = given.less_security || wanted.consent.less_security,
            .loss_of_node = kind == OperationKind::replace_node && given.loss,
            .unavailable_partitions = given.unavailable || wanted.consent.unavailable,
            .runs_program = kind == OperationKind::agent_upgrade,
            .recovers_quorum = kind == OperationKind::recover_quorum};
}

net::awaitable<Gated<Operation>> settle_and_begin(GateParts& parts, OperationRequest wanted,
                                                  Asker asker, std::string body) {
    const auto kind = wanted.work.kind;
    if (const auto may = check_session_may(wanted, body); !may) {
        co_return refused(may.error());
    }
    // A repeated request would find a part of its work done, so it is not planned again.
    if (const auto* const known = parts.operations.book().find_key(wanted.key)) {
        if (!known->request_digest.empty() && known->request_digest != wanted.digest) {
            co_return std::unexpected(key_reused_by(*known));
        }
        co_return *known;
    }
    if (const auto may = co_await await_right_to_act(parts, kind); !may) {
        co_return refused(may.error());
    }
    if (wanted.parent.empty()) {
        if (const auto may = co_await await_agent_versions(parts, kind); !may) {
            co_return refused(may.error());
        }
    }
    if (has_stages(kind)) {
        CO_TRY(wanted, co_await settle_staged(parts, std::move(wanted), std::move(body)));
    } else if (kind == OperationKind::apply) {
        CO_TRY(wanted, co_await settle_document(parts, std::move(wanted), asker));
    } else if (kind == OperationKind::reset_dynamic) {
        CO_TRY(wanted, co_await settle_reset(parts, std::move(wanted)));
    } else if (kind == OperationKind::migrate) {
        CO_TRY(wanted, co_await settle_migration(parts, std::move(wanted)));
    } else if (kind == OperationKind::rebalance) {
        CO_TRY(wanted, co_await settle_rebalance(parts, std::move(wanted)));
    } else if (!wanted.work.options.kafka_version.empty()) {
        CO_TRY(wanted, co_await settle_upgrade_roll(parts, std::move(wanted)));
    } else if (kind == OperationKind::drain) {
        CO_TRY_VOID(co_await check_cordons(parts, wanted.work.options.nodes));
    }
    // The consent to an operation covers its stages.
    if (wanted.parent.empty() && (wanted.staged || kind == OperationKind::migrate)) {
        const auto present = co_await document_for_stages(parts);
        if (const auto may =
                present ? guard::check_risks(irreversible_effects(wanted, *present), wanted.consent)
                        : std::unexpected(present.error());
            !may) {
            co_return refused(may.error());
        }
    }
    // The chart's ConfigMap has the declarations, and the journal has no room for a second copy.
    if (parts.view() && parts.view()->own.deployment == Deployment::kubernetes) {
        wanted.rest.declarations.reset();
    }
    CO_TRY(auto begun, co_await parts.operations.begin(std::move(wanted)));
    co_await record_replication_factors(parts, begun.operation);
    co_return std::move(begun.operation);
}

}  // namespace

Result<void> check_session_may(const OperationRequest& wanted, const std::string& body) {
    return wanted.is_session ? guard::check_session_limits(risks_of(wanted, body)) : Result<void>();
}

net::awaitable<Gated<void>> check_cordons(GateParts& parts, std::vector<std::string> drained) {
    if (!parts.disk_use) {
        co_return Gated<void>{};
    }
    const auto disks = co_await parts.disk_use();
    if (auto blockers = cordons_against_drain(*parts.view(), disks, drained); !blockers.empty()) {
        co_return refused({ErrorKind::refused, "these nodes cannot be drained", "NOT_SAFE"},
                          std::move(blockers));
    }
    co_return Gated<void>{};
}

std::vector<std::string> blocker_lines(const Refusal& refusal) {
    std::vector<std::string> lines;
    std::set<std::string> seen;
    for (const auto& blocker : refusal.blockers) {
        auto line = blocker.code.empty() ? blocker.message
                                         : fmt::format("{}: {}", blocker.code, blocker.message);
        if (seen.insert(line).second) {
            lines.push_back(std::move(line));
        }
    }
    return lines;
}

Error to_error(const Refusal& refusal) {
    auto error = refusal.error;
    for (const auto& line : blocker_lines(refusal)) {
        error.message += "; " + line;
    }
    return error;
}

net::awaitable<Gated<Operation>> begin_operation(GateParts& parts, OperationRequest wanted,
                                                 Asker asker, std::string body) {
    auto begun = co_await settle_and_begin(parts, std::move(wanted), asker, std::move(body));
    if (!begun) {
        const auto& code = begun.error().error.code;
        parts.count_refusal(code.empty() ? "OTHER" : code);
    }
    co_return begun;
}

}  // namespace ballast::coordinator
