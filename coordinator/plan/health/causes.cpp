#include "coordinator/plan/health/causes.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>
#include <utility>

#include "common/agent_api/symptoms.hpp"
#include "common/base/collect.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/lost_majority.hpp"
#include "coordinator/plan/health/trouble.hpp"

namespace ballast::coordinator {
namespace {

using CauseIndex = std::optional<std::size_t>;

// If a node has several of these findings, the earliest in this list is the cause.
constexpr std::array<std::string_view, 12> kNodeFailures{
    "DISK_HUNG",   "FENCED_BROKER_TAKES_WRITES", "NODE_HELD",       "NODE_NOT_READY",
    "NODE_SILENT", "BROKER_NOT_REGISTERED",      "PLANNED_RESTART", "LOG_DIR_OFFLINE",
    "BROKER_SLOW", "REPLICATION_FAILED",         "THREAD_DEAD",     "LEADER_UNREACHABLE"};
// These explain missing replicas, but their broker still answers and votes.
constexpr auto kPartialFailures = std::span(kNodeFailures).last<5>();
// These explain why a broker does not answer its agent's probe.
constexpr std::array<std::string_view, 4> kBehindNoAnswer{
    "CONNECTION_LIMIT_REACHED", "GC_PAUSES_LONG", agent_api::kCpuThrottled,
    agent_api::kCpuPressure};

constexpr std::array<std::pair<std::string_view, Trouble>, 4> kReplicaShortages{{
    {"OFFLINE_PARTITIONS", Trouble::offline},
    {"UNDER_MIN_ISR", Trouble::under_min_isr},
    {"AT_MIN_ISR", Trouble::at_min_isr},
    {"UNDER_REPLICATED", Trouble::under_replicated},
}};

bool lacks_cpu(const Finding& finding) {
    return (finding.code == agent_api::kCpuThrottled || finding.code == agent_api::kCpuPressure) &&
           finding.severity != Severity::info;
}

class CauseFinder {
  public:
    CauseFinder(const ClusterView& view, std::span<const Finding> findings)
        : view_(view), findings_(findings) {
        for (const auto code : kNodeFailures) {
            for (std::size_t i = 0; i < findings.size(); ++i) {
                if (findings[i].code == code && !findings[i].nodes.empty()) {
                    failed_.emplace(findings[i].nodes.front(), i);
                }
            }
        }
        for (std::size_t i = 0; i < findings.size(); ++i) {
            const auto& finding = findings[i];
            if (finding.nodes.empty()) {
                continue;
            }
            if (const auto failure = of_node(finding.nodes.front());
                failure && finding.severity != Severity::info &&
                (findings[*failure].code == "NODE_NOT_READY"
                     ? std::ranges::count(kBehindNoAnswer, finding.code) > 0
                     : findings[*failure].code == "BROKER_NOT_REGISTERED" && lacks_cpu(finding))) {
                failed_[finding.nodes.front()] = i;
            }
            if (finding.code == "REPLICA_DAMAGED" && !finding.partitions.names.empty()) {
                damaged_.emplace(finding.partitions.names.front(), i);
            }
        }
    }

    CauseIndex cause_of(const Finding& finding) const {
        const std::string_view code = finding.code;
        if ((code == "NODE_NOT_READY" || code == "BROKER_NOT_REGISTERED") &&
            !finding.nodes.empty()) {
            const auto cause = of_node(finding.nodes.front());
            return cause && &findings_[*cause] != &finding ? cause : std::nullopt;
        }
        if (code == agent_api::kGcPausesLong) {
            const auto cause = std::ranges::find_if(findings_, [&](const Finding& other) {
                return lacks_cpu(other) && other.nodes == finding.nodes;
            });
            return cause == findings_.end() ? CauseIndex()
                                            : static_cast<std::size_t>(cause - findings_.begin());
        }
        if (code == agent_api::kVoterWithoutLeader) {
            return of_lost_majority();
        }
        for (const auto& [shortage, trouble] : kReplicaShortages) {
            if (code == shortage) {
                return of_partitions(trouble);
            }
        }
        if (code.ends_with("_NO_SPARE") || code.ends_with("_NO_MAJORITY") ||
            code == "EVIDENCE_DISAGREES" || code == "DEAD_BROKER_REPLICAS" ||
            code == "CANARY_FAILING") {
            return of_all(finding.nodes);
        }
        if (code == "CONTROLLER_UNKNOWN" || code == "CONTROLLERS_SILENT" ||
            (code == "REASSIGNMENTS_UNKNOWN" && !view_.kafka.controller)) {
            return of_unknown_controller();
        }
        if (code == "NO_SNAPSHOT" || code == "VIEW_STALE") {
            return view_.nodes.empty() ? index_of("WAITING_FOR_HOSTS") : of_all_brokers();
        }
        return std::nullopt;
    }

  private:
    const ClusterView& view_;
    std::span<const Finding> findings_;
    std::map<std::string_view, std::size_t> failed_;   // the finding of each failed node
    std::map<std::string_view, std::size_t> damaged_;  // and of each damaged partition

    CauseIndex index_of(std::string_view code) const {
        const auto found = std::ranges::find(findings_, code, &Finding::code);
        return found == findings_.end() ? CauseIndex()
                                        : static_cast<std::size_t>(found - findings_.begin());
    }

    CauseIndex of_node(std::string_view name) const {
        const auto found = failed_.find(name);
        return found == failed_.end() ? CauseIndex() : found->second;
    }

    bool is_down(std::string_view name) const {
        const auto cause = of_node(name);
        return cause && std::ranges::count(kPartialFailures, findings_[*cause].code) == 0;
    }

    bool is_unplanned(CauseIndex cause) const {
        return cause && findings_[*cause].code != "PLANNED_RESTART";
    }

    // A planned restart must not hide a failure beside it.
    CauseIndex of_any(const std::vector<std::string>& nodes) const {
        CauseIndex cause;
        for (const auto& name : nodes) {
            if (!is_unplanned(cause) && is_down(name)) {
                cause = of_node(name);
            }
        }
        return cause;
    }

    CauseIndex of_all(const std::vector<std::string>& nodes) const {
        const auto has_failed = [this](const std::string& name) { return is_down(name); };
        return std::ranges::all_of(nodes, has_failed) ? of_any(nodes) : std::nullopt;
    }

    CauseIndex of_all_brokers() const {
        return of_all(to_vector(nodes_of(view_, Role::kafka), &NodeView::name));
    }

    CauseIndex of_lost_majority() const {
        for (const auto* const code : {"CONTROLLERS_NO_MAJORITY", "ZOOKEEPER_NO_MAJORITY"}) {
            if (const auto lost = index_of(code)) {
                return of_all(findings_[*lost].nodes).value_or(*lost);
            }
        }
        return index_of(kVotersDisconnected);
    }

    CauseIndex of_unknown_controller() const {
        if (const auto lost = of_lost_majority()) {
            return lost;
        }
        const auto cause = of_any(ensemble_of(view_, Role::kafka).members);
        if (cause && findings_[*cause].severity != Severity::info) {
            return cause;
        }
        return of_all_brokers();  // Only brokers are asked about the quorum.
    }

    // Returns the failed broker that most of the partitions lack, if each of them lacks one.
    CauseIndex of_partitions(Trouble trouble) const {
        const auto& table = view_.kafka.partitions;
        std::vector<CauseIndex> causes;
        for (const auto id : table.brokers()) {
            const auto* const node = find_broker(view_, id);
            causes.push_back(node == nullptr ? std::nullopt : of_node(node->name));
        }
        const auto registered = registered_brokers(view_.kafka);
        const MinIsr min_isr(view_.kafka);
        std::vector<std::size_t> missing(causes.size());
        CauseIndex best;
        for (std::size_t place = 0; place < table.partitions(); ++place) {
            const auto partition = table.at(place);
            if (!has(troubles_of(partition, min_isr, registered), trouble)) {
                continue;
            }
            bool is_explained = false;
            for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
                const auto broker = partition.replicas[i];
                const bool is_in_sync =
                    partition.leader >= 0 && registered[broker] && ((partition.isr >> i) & 1U) != 0;
                if (causes[broker] && !is_in_sync) {
                    ++missing[broker];
                    is_explained = true;
                }
            }
            if (!is_explained) {
                const auto damaged = damaged_.find(table.name(place));
                if (damaged == damaged_.end()) {
                    return std::nullopt;
                }
                best = damaged->second;
            }
        }
        std::pair<bool, std::size_t> highest;
        for (std::size_t i = 0; i < causes.size(); ++i) {
            const std::pair rank(is_unplanned(causes[i]), missing[i]);
            if (missing[i] > 0 && rank > highest) {
                highest = rank;
                best = causes[i];
            }
        }
        return best;
    }
};

}  // namespace

std::vector<CauseIndex> find_causes(const ClusterView& view, std::span<const Finding> findings) {
    const CauseFinder finder(view, findings);
    return to_vector(findings, [&](const auto& finding) { return finder.cause_of(finding); });
}

}  // namespace ballast::coordinator
