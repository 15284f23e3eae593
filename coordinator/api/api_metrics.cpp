#include "coordinator/api/api_metrics.hpp"

#include <prometheus/counter.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>
#include <unistd.h>

#include "common/base/process_identity.hpp"
#include "coordinator/api/gauges.hpp"
#include "coordinator/api/operation_figures.hpp"
#include "coordinator/operations/stalls.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/partition_counts.hpp"
#include "coordinator/plan/health/verdict.hpp"

namespace ballast::coordinator {
namespace {

void add_nodes(prometheus::Registry& now, const ClusterView& view) {
    Gauges nodes(now, "ballast_cluster_nodes", "Number of nodes by role and last reported state");
    for (const auto& node : view.nodes) {
        nodes.count({{"role", std::string(to_string(node.role))},
                     {"state", node.heard ? node.state : node_state::kUnknown}});
    }
}

void add_health(prometheus::Registry& now, const ClusterView& view,
                const PlannedRestarts& planned) {
    const auto health = judge(view, planned);
    Gauges verdicts(now, "ballast_cluster_verdict",
                    "1 for the current health verdict of the cluster, 0 for the others");
    for (const auto verdict : {Verdict::ok, Verdict::degraded, Verdict::unsafe, Verdict::unknown}) {
        verdicts.add({{"verdict", std::string(to_string(verdict))}},
                     verdict == health.verdict ? 1 : 0);
    }
    Gauges findings(now, "ballast_cluster_findings",
                    "Number of health findings by code and severity");
    for (const auto& finding : health.findings) {
        findings.count(
            {{"code", finding.code}, {"severity", std::string(to_string(finding.severity))}});
    }
    Gauges(now, "ballast_cluster_restart_blocked",
           "1 while at least one node cannot be restarted safely")
        .add({}, health.restart_blocked() ? 1 : 0);
}

void add_partitions(prometheus::Registry& now, const ClusterView& view) {
    if (!view.kafka.taken) {
        return;
    }
    const auto counts = count_partitions(view);
    Gauges partitions(now, "ballast_cluster_partitions",
                      "Number of partitions, in total and by problem state");
    const auto add = [&](const char* state, std::size_t count) {
        partitions.add({{"state", state}}, static_cast<double>(count));
    };
    add("all", counts.total);
    add("offline", counts.offline);
    add("under_min_isr", counts.under_min_isr);
    add("at_min_isr", counts.at_min_isr);
    add("under_replicated", counts.under_replicated);
    add("reassigning", counts.reassigning);
}

// Alerts and dashboards use these where no agent exports Kafka's own metrics.
void add_attached(prometheus::Registry& now, const ClusterView& view) {
    if (!view.agentless) {
        return;
    }
    Gauges(now, "ballast_cluster_attached", "Present only for an attached cluster; always 1")
        .add({}, 1);
    Gauges(now, "ballast_cluster_active_controllers",
           "1 while an attached cluster is known to have an active controller")
        .add({}, has_fresh_metadata(view) && view.kafka.controller ? 1 : 0);
    Gauges leaders(now, "ballast_broker_leaders",
                   "Number of partitions that a broker of an attached cluster leads");
    Gauges replicas(now, "ballast_broker_replicas",
                    "Number of replicas on a broker of an attached cluster");
    Gauges disks(now, "ballast_broker_disk_free_ratio",
                 "Free share of the fullest disk of a broker of an attached cluster");
    const auto counts = count_by_broker(view);
    for (const auto* const node : nodes_of(view, Role::kafka)) {
        if (const auto broker = view.kafka.partitions.find_broker(node->id)) {
            leaders.add({{"node", node->name}}, static_cast<double>(counts[*broker].leaders));
            replicas.add({{"node", node->name}},
                         static_cast<double>(counts[*broker].replicas.total));
        }
        if (node->disk_total_bytes > 0) {
            disks.add({{"node", node->name}}, static_cast<double>(node->disk_free_bytes) /
                                                  static_cast<double>(node->disk_total_bytes));
        }
    }
}
void add_canary(prometheus::Registry& now, const ClusterView& view) {
    if (view.own.probed.empty()) {
        return;
    }
    Gauges failing(now, "ballast_canary_failing",
                   "1 while the canary's probes of the broker keep failing or losing packets");
    Gauges latency(now, "ballast_canary_latency_seconds",
                   "Time of the canary's last write to the broker and read from it");
    auto& probes = prometheus::BuildCounter()
                       .Name("ballast_canary_probes_total")
                       .Help("The canary's probes of the broker, by result")
                       .Register(now);
    for (const auto& [node, probed] : view.own.probed) {
        failing.add({{"node", node}}, probed.is_failing ? 1 : 0);
        if (probed.latency) {
            latency.add({{"node", node}}, std::chrono::duration<double>(*probed.latency).count());
        }
        probes.Add({{"node", node}, {"result", "ok"}})
            .Increment(static_cast<double>(probed.probes - probed.failures));
        probes.Add({{"node", node}, {"result", "failed"}})
            .Increment(static_cast<double>(probed.failures));
    }
}

void add_view(prometheus::Registry& now, const ClusterView& view, SteadyTime moment,
              const PlannedRestarts& planned) {
    if (const auto age = age_seconds(view, moment)) {
        Gauges(now, "ballast_coordinator_view_age_seconds",
               "Age of the oldest part of the coordinator's cluster state")
            .add({}, *age);
    }
    Gauges heard(now, "ballast_coordinator_heard_seconds",
                 "Seconds since the node's agent last responded");
    for (const auto& node : view.nodes) {
        if (node.heard) {
            heard.add({{"node", node.name}},
                      std::chrono::duration<double>(moment - *node.heard).count());
        }
    }
    const auto add_time = [&](const char* name, const char* help,
                              const std::optional<WallTime>& time) {
        if (time) {
            Gauges(now, name, help)
                .add({}, static_cast<double>(std::chrono::system_clock::to_time_t(*time)));
        }
    };
    add_time("ballast_certificate_expires_seconds",
             "Expiry time of the coordinator's own certificate, in Unix seconds",
             view.own.certificate_expires);
    add_time("ballast_coordinator_last_backup_seconds",
             "Time of the newest scheduled backup, in Unix seconds", view.own.last_backup);
    if (const auto usable = view.own.has_usable_backup) {
        Gauges(now, "ballast_coordinator_backup_usable",
               "1 while the newest scheduled backup is recent, intact and has the latest changes")
            .add({}, *usable ? 1 : 0);
    }
    add_nodes(now, view);
    add_health(now, view, planned);
    add_partitions(now, view);
    add_attached(now, view);
    add_canary(now, view);
}

}  // namespace

void ApiMetrics::count_answer(std::string_view pattern, int status) {
    answers_[{std::string(pattern), status}] += 1;
}

void ApiMetrics::count_refusal(std::string_view code) {
    refusals_[std::string(code)] += 1;
}

std::string ApiMetrics::text(const ClusterView* view, Moment moment, std::size_t subscribers,
                             const OperationsNow& operations) const {
    prometheus::Registry now;
    Gauges(now, "ballast_coordinator_info",
           "Version of the coordinator and name of its cluster; always 1")
        .add({{"version", version_}, {"cluster", view == nullptr ? "" : view->cluster}}, 1);
    Gauges(now, "ballast_coordinator_resident_bytes", "Resident memory of the coordinator")
        .add({}, static_cast<double>(resident_bytes(::getpid())));
    Gauges(now, "ballast_coordinator_event_subscribers",
           "Number of clients connected to the event stream, such as open dashboards")
        .add({}, static_cast<double>(subscribers));
    auto& answers = prometheus::BuildCounter()
                        .Name("ballast_coordinator_requests_total")
                        .Help("API responses by route and status; a stream is counted when it ends")
                        .Register(now);
    for (const auto& [key, count] : answers_) {
        answers.Add({{"route", key.first}, {"status", std::to_string(key.second)}})
            .Increment(count);
    }
    auto& refusals = prometheus::BuildCounter()
                         .Name("ballast_operation_refusals_total")
                         .Help("Requests to start an operation that were refused, by code")
                         .Register(now);
    for (const auto& [code, count] : refusals_) {
        refusals.Add({{"code", code}}).Increment(count);
    }
    add_operations(now, operations.book, operations.step, moment);
    if (view != nullptr) {
        add_view(now, *view, moment.steady,
                 operation_health(operations.book.active(), operations.step));
    }
    return prometheus::TextSerializer().Serialize(now.Collect());
}

}  // namespace ballast::coordinator
