#include "agent/start/start_sequence.hpp"

#include <filesystem>
#include <set>

#include "agent/facts/broker_facts.hpp"
#include "agent/facts/cluster_facts.hpp"
#include "agent/facts/ensemble_facts.hpp"
#include "agent/facts/log_dir.hpp"
#include "agent/facts/machine_facts.hpp"
#include "agent/facts/safe_actions.hpp"
#include "agent/node/chosen_java.hpp"
#include "agent/node/log_dir_record.hpp"
#include "agent/node/next_document.hpp"
#include "agent/recovery/conditions.hpp"
#include "agent/recovery/metadata_log_damaged.hpp"
#include "agent/recovery/next_start.hpp"
#include "agent/start/birth_question.hpp"
#include "agent/start/broker_rack.hpp"
#include "agent/start/former_vote.hpp"
#include "agent/start/peer_revocations.hpp"
#include "agent/start/recovery_question.hpp"
#include "agent/start/replica_replacement.hpp"
#include "agent/start/settings_repair.hpp"
#include "common/agent_api/quorum_recovery.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;

constexpr std::chrono::seconds kClusterLimit{3};
constexpr std::chrono::seconds kReplicasLimit{10};  // tens of thousands of partitions
constexpr std::chrono::seconds kEnsembleLimit{1};
constexpr std::chrono::seconds kAfterTerm{1};
constexpr std::chrono::seconds kAfterFailure{10};  // a Java that is being upgraded, a late mount
// Each safe action removes its own cause; more than these in a row means that one does not.
constexpr int kMostActions = 8;

StartVerdict held(const Error& error, const PreparationInputs& inputs) {
    const auto deployment = inputs.identity.deployment;
    const auto next_step =
        error.kind == ErrorKind::invalid ? "correct the cluster configuration, then " +
                                               remedy(deployment, Remedy::apply_correction)
        : error.code == kMetadataDamageCode ? metadata_damage_remedy(inputs.identity.name)
        : error.code == "QUORUM_RECOVERED"
            ? agent_api::missed_recovery_remedy(inputs.identity.name,
                                                inputs.identity.role == Role::kafka)
        : error.code == "BAD_OPTIONS"  // of the environment, which its init was started with
            ? "fix the problem, then " + remedy(deployment, Remedy::restart_service)
            : "fix the problem; the check is repeated automatically";
    return {.step = StartStep::hold,
            .finding = {.code = error.code.empty() ? "PREPARATION_FAILED" : error.code,
                        .reason = error.message,
                        .next_step = next_step},
            .look_again = kAfterFailure};
}

// A server that never served has nothing to lose and nobody to ask.
net::awaitable<void> ask_the_others(const StartSequence& sequence, StartFacts& facts) {
    const auto& identity = facts.identity;
    if (identity.birth || identity.role == Role::controller) {
        co_return;
    }
    if (identity.role == Role::zookeeper) {
        facts.ensemble = co_await gather_ensemble(identity, kEnsembleLimit);
        co_return;
    }
    std::optional<std::set<std::string>> logs;
    if (facts.lacks_logs()) {
        logs = co_await run_blocking(sequence.disk, [dirs = facts.dirs] { return logs_in(dirs); });
    }
    const auto limit = logs ? kReplicasLimit : kClusterLimit;
    if (identity.has_left_zookeeper()) {
        auto login = co_await run_blocking(
            sequence.disk, [inputs = sequence.inputs] { return login_for_brokers(inputs); });
        if (login) {
            facts.cluster =
                co_await ask_brokers(identity, *std::move(login), std::move(logs), limit);
        } else {
            facts.cluster.unknown_because = login.error().message;
        }
        co_return;
    }
    facts.cluster = co_await gather_cluster(identity, std::move(logs), limit);
    sequence.registrations.update(facts.cluster, sequence.clock.steady(), sequence.clock.wall());
}

// A JVM that init does not know is ended only where another one could take its place.
net::awaitable<std::optional<StartVerdict>> spare_jvm(const StartSequence& sequence,
                                                      const StartVerdict& verdict,
                                                      const StartFacts& facts) {
    if (!std::holds_alternative<StopOwnJvm>(*verdict.action)) {
        co_return std::nullopt;
    }
    const auto ready = co_await run_blocking(
        sequence.disk, [inputs = sequence.inputs] { return check_start(inputs); });
    co_return ready ? spare_own_jvm(verdict, facts)
                    : std::optional(held(ready.error(), sequence.inputs));
}

// That another operation offers is left for its own restart.
net::awaitable<std::optional<StartVerdict>> take_new_document(const StartSequence& sequence) {
    const auto& folders = sequence.inputs.folders;
    const auto offer =
        co_await run_blocking(sequence.disk, [&folders] { return load_offer(folders); });
    if (!offer || !sequence.is_wanted() ||
        !(offer->command.empty() || sequence.was_ordered(offer->command))) {
        co_return std::nullopt;
    }
    const auto taken = co_await run_blocking(sequence.disk, [&]() -> Result<void> {
        TRY_VOID(prepare_log_dir_change(folders, offer->document));
        TRY_VOID(prepare_java_change(folders, sequence.inputs.identity, offer->document));
        return take_offer(folders, *offer);
    });
    // The directory was still empty when the document was offered.
    if (!taken && taken.error().code == "LOG_DIR_DROPPED") {
        co_await run_blocking(sequence.disk, [&folders] {
            forget_new_documents(folders);
            return true;
        });
        sequence.tell_action(taken.error().code,
                             "the node keeps its current configuration: " + taken.error().message);
        co_return std::nullopt;
    }
    if (!taken) {
        co_return held(taken.error(), sequence.inputs);
    }
    sequence.tell_action({}, "the node uses configuration revision " +
                                 document::revision(offer->document) +
                                 " beginning with this start");
    co_return std::nullopt;
}

}  // namespace

Result<PeerLogin> login_for_brokers(const PreparationInputs& inputs) {
    TRY(const auto document, document_of(inputs));
    return PeerLogin::for_brokers(inputs.folders, brokers_listeners(document.security).front());
}

Result<StartFacts> facts_of_machine(const PreparationInputs& inputs) {
    TRY(const auto document, document_of(inputs));
    auto facts = gather_machine(
        {.identity = identity_by(document, with_java(inputs.folders, inputs.identity, document)),
         .document = document,
         .paths = paths_of(inputs.folders, inputs.identity),
         .has_its_ports = inputs.has_its_ports,
         .environment = inputs.environment});
    if (runs_kafka(inputs.identity.role)) {
        compare_with_record(inputs.folders, document, facts.dirs);
    }
    facts.loss_file = inputs.folders.accepted_loss();
    std::error_code ignored;
    facts.loss_accepted = std::filesystem::exists(facts.loss_file, ignored);
    return facts;
}

std::optional<Finding> look_at_next_start(PreparationInputs inputs, pid_t jvm) {
    if (inputs.identity.role == Role::kafka) {
        // To find that out means to read every descriptor of the machine, and a broker may have
        // 100,000s.
        inputs.has_its_ports = true;
    }
    if (const auto ready = check_start(inputs); !ready) {
        return held(ready.error(), inputs).finding;
    }
    const auto facts = facts_of_machine(inputs);
    return facts ? find_hold_of_next_start(*facts, jvm) : held(facts.error(), inputs).finding;
}

net::awaitable<Preparation> run_start_sequence(StartSequence sequence) {
    auto& inputs = sequence.inputs;
    if (auto not_taken = co_await take_new_document(sequence)) {
        co_return *std::move(not_taken);
    }
    co_await sequence.reload_settings();
    // What the others are asked by. If it cannot be made, the preparation says why.
    co_await run_blocking(sequence.disk, [&inputs] {
        const auto document = document_of(inputs);
        return document && prepare_zookeeper_login(*document, inputs);
    });
    if (sequence.asks_for_birth && inputs.identity.birth) {
        if (auto unknown = co_await settle_birth(inputs, sequence.coordinator)) {
            co_return *std::move(unknown);
        }
    }
    if (const auto brought = co_await sequence.bring_secrets(); !brought) {
        co_return held(brought.error(), inputs);
    }
    if (const auto brought = co_await bring_revocations(sequence); !brought) {
        co_return held(brought.error(), inputs);
    }
    // First, for it may take seconds, and the facts must be of the moment of the start.
    const auto rack_unknown = co_await settle_rack(
        {.folders = inputs.folders,
         .coordinator = sequence.coordinator,
         .disk = sequence.disk,
         .clock = sequence.clock,
         .is_wanted = sequence.is_wanted,
         .tell = [&sequence](const std::string& what) { sequence.tell_action({}, what); }});
    if (const auto current = co_await check_quorum_recovery(sequence); !current) {
        co_return held(current.error(), inputs);
    }
    for (int actions = 0;; ++actions) {
        auto facts =
            co_await run_blocking(sequence.disk, [&inputs] { return facts_of_machine(inputs); });
        if (!facts) {
            co_return held(facts.error(), inputs);
        }
        facts->last_end_code = sequence.last_end_code;
        facts->is_requested = sequence.requests.is_by_operator;
        co_await ask_the_others(sequence, *facts);
        inputs.members = facts->ensemble.members;
        auto verdict = decide_start(*facts);
        if (!sequence.is_wanted()) {
            co_return StartVerdict{.step = StartStep::wait, .finding = {}, .action = {}};
        }
        if (!verdict) {
            break;
        }
        if (verdict->step != StartStep::act) {
            co_return *std::move(verdict);
        }
        if (actions == kMostActions) {
            verdict->step = StartStep::hold;
            co_return *std::move(verdict);
        }
        if (auto spared = co_await spare_jvm(sequence, *verdict, *facts)) {
            co_return *std::move(spared);
        }
        if (!sequence.is_wanted()) {  // that look took time
            co_return StartVerdict{.step = StartStep::wait, .finding = {}, .action = {}};
        }
        if (std::holds_alternative<MoveAside>(*verdict->action)) {
            // What ended the JVM explains no later start; kept first, since a crash in between only
            // repeats the move.
            sequence.last_end_code.clear();
            sequence.cause_removed();
        }
        const auto done = co_await run_blocking(
            sequence.disk,
            [action = *verdict->action, paths = paths_of(inputs.folders, inputs.identity),
             now = sequence.clock.wall()] { return carry_out(action, paths, now); });
        if (!done) {
            co_return held(done.error(), inputs);
        }
        sequence.tell_action(verdict->finding.code, verdict->finding.reason + ": " + *done);
        if (std::holds_alternative<StopOwnJvm>(*verdict->action)) {
            verdict->step = StartStep::wait;
            verdict->look_again = kAfterTerm;
            co_return *std::move(verdict);
        }
    }
    if (rack_unknown) {
        co_return *rack_unknown;
    }
    auto prepared =
        co_await run_blocking(sequence.disk, [&inputs] { return prepare_start(inputs); });
    if (!prepared) {
        co_return held(prepared.error(), inputs);
    }
    if (auto unknown = co_await drop_former_vote(sequence)) {
        co_return *std::move(unknown);
    }
    if (auto again = co_await repair_settings(sequence, *prepared)) {
        co_return *std::move(again);
    }
    if (auto again = co_await replace_replica(sequence, *prepared)) {
        co_return *std::move(again);
    }
    co_return *std::move(prepared);
}

}  // namespace ballast::agent
