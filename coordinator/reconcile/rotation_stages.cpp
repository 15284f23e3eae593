// Gives nodes new keys and certificates, or takes one of the three steps to a new CA.
#include "coordinator/reconcile/rotation_stages.hpp"

#include <utility>

#include "common/document/migration.hpp"
#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

// Agents and the coordinator read their certificate files every five seconds.
constexpr std::chrono::seconds kFilesReloaded{7};

// No port shows which CAs the coordinator or a JVM trusts, and the next step depends on that.
Decision await_reload(const StageInput& input, SteadyTime changed) {
    return input.seen.now - changed >= kFilesReloaded
               ? Decision::done()
               : Decision::wait("STAGE_RUNS", "the new certificate files are being loaded");
}

Decision inspect_certificates_first(const StageInput& input) {
    return perform(input, {.name = kReadCertificates}, "reading the current certificates");
}

Decision switch_coordinator(const StageInput& input) {
    auto issued = perform(input, {.name = kLeaveOldCa}, "issuing the coordinator's certificate");
    if (!issued.is_done()) {
        return issued;
    }
    return issued.items == std::vector<std::string>{"0"}
               ? Decision::skip()
               : await_reload(input, input.memory.outcome_of(kLeaveOldCa)->last);
}

Decision change_certificate_files(const StageInput& input) {
    return perform(input, {.name = kRotateFiles}, "changing the certificates");
}

Decision replace_pods(const StageInput& input) {
    constexpr std::chrono::seconds kBecomesSafe{30};
    OperationRequest roll;
    if (input.child == nullptr) {
        auto found = perform(input, {.name = kFindPodsToReplace}, "finding the pods to replace");
        if (!found.is_done() || found.items.empty()) {
            return found.is_done() ? Decision::skip() : found;
        }
        roll.work.options.nodes = std::move(found.items);
        roll.work.options.policy = input.goal.policy;
    }
    return run_child(input, std::move(roll), kBecomesSafe);
}

// Kafka never reloads the truststore of its Raft client. In Kubernetes, the pods were replaced.
bool still_trusts_old_ca(const StageInput& input) {
    const auto& document = input.seen.document;
    return input.goal.step == "forget" && document.security.replication_tls &&
           input.seen.instances.control != NodeControl::chart &&
           (!has_zookeeper(document) || is_migrating(document));
}

Decision await_certificates(const StageInput& input) {
    constexpr std::chrono::seconds kAnswersAgain{30};
    const auto* const all = input.memory.outcome_of(kAwaitAllPorts);
    const bool gives_up = all != nullptr && all->report && !all->report->pending.empty() &&
                          all->last - all->first >= kAnswersAgain;
    const auto action = gives_up ? kAwaitAnsweringPorts : kAwaitAllPorts;
    auto loaded = perform(input, {.name = action}, "waiting for the nodes");
    if (!loaded.is_done() || input.goal.step.empty()) {
        return loaded;
    }
    auto reloaded = await_reload(input, input.memory.outcome_of(action)->last);
    return reloaded.is_done() && still_trusts_old_ca(input)
               ? Decision::done(
                     "action needed: running nodes trust the old CA on their connections to the "
                     "KRaft controllers until they restart; run `ballast roll`")
               : reloaded;
}

std::vector<Stage> rotation_stages(std::string_view change) {
    return {
        {kInspectCertificatesStage, "read the current certificates", inspect_certificates_first},
        {kIssueCertificatesStage, change, change_certificate_files},
        {"replace-pods", "replace the pods, in Kubernetes only", replace_pods},
        {"await-certificates", "wait until the nodes have loaded the change", await_certificates}};
}

}  // namespace

std::vector<Stage> certificate_rotation_stages(const Goal& /*goal*/) {
    return rotation_stages("issue certificates for new keys");
}

std::vector<Stage> ca_rotation_stages(const Goal& goal) {
    if (goal.step != "forget") {
        return rotation_stages(goal.step == "trust" ? "create a new CA and trust it"
                                                    : "issue certificates from the new CA");
    }
    auto stages = rotation_stages("stop trusting the old CA");
    stages.insert(stages.begin() + 1,
                  Stage{"switch-coordinator", "give the coordinator a certificate from the new CA",
                        switch_coordinator});
    return stages;
}

Decision cancel_rotation(const StageInput& input) {
    const auto* const issuing = input.operation.staged->find(kIssueCertificatesStage);
    if (issuing == nullptr || issuing->attempts == 0) {
        return Decision::done("the nodes' certificates were not changed");
    }
    if (issuing->state == StageState::running) {
        auto completed = perform(input, {.name = kCompleteFiles}, "completing the certificates");
        return completed.is_done()
                   ? Decision::done(
                         "the change may have been made; check with `ballast certificates`")
                   : completed;
    }
    return Decision::done(
        "the change remains in effect, but some nodes may not have loaded it; check with `ballast "
        "certificates`, and in Kubernetes run `ballast certificates rotate` to replace the pods");
}

}  // namespace ballast::coordinator
