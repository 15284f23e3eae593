#include "coordinator/agents/agent_reports.hpp"

#include <fmt/format.h>

#include "common/agent_api/stop_purpose.hpp"

namespace ballast::coordinator {
namespace {

void take_fullest(const std::vector<agent_api::Disk>& disks, NodeView& node) {
    const auto share = [](std::int64_t free, std::int64_t total) {
        return static_cast<double>(free) / static_cast<double>(total);
    };
    node.disk_free_bytes = node.disk_total_bytes = node.capacity_bytes = 0;
    for (const auto& disk : disks) {
        node.capacity_bytes += disk.total_bytes;
        if (disk.total_bytes > 0 && (node.disk_total_bytes == 0 ||
                                     share(disk.free_bytes, disk.total_bytes) <
                                         share(node.disk_free_bytes, node.disk_total_bytes))) {
            node.disk_free_bytes = disk.free_bytes;
            node.disk_total_bytes = disk.total_bytes;
        }
    }
}

ControllerView to_view(const agent_api::ControllerFigures& figures) {
    using enum ControllerView::Copy;
    const auto& state = figures.migration;
    return {.leads = figures.leads.value_or(false),
            .copy = state == "PRE_MIGRATION"    ? waits
                    : state == "MIGRATION"      ? done
                    : state == "POST_MIGRATION" ? ended
                                                : not_known,
            .zookeeper_lag = figures.zookeeper_lag,
            .zookeeper_brokers = figures.zookeeper_brokers};
}

// Why the node gave up its new configuration; empty if it did not. Agents of every version mark
// that with the same words, which are replaced here for the user.
std::string configuration_refusal(const agent_api::JvmExit& exit) {
    const auto mark = exit.cause.find(agent_api::kWentBack);
    return mark == std::string::npos
               ? ""
               : fmt::format("{}: {}the node returns to its previous configuration", exit.code,
                             exit.cause.substr(0, mark));
}

}  // namespace

void take_over(const agent_api::NodeReport& report, NodeView& node) {
    node.state = report.state;
    node.ready = report.ready;
    node.code = report.code;
    node.reason = report.reason;
    node.next_step = report.next_step;
    node.incarnation = report.incarnation;
    node.intent = report.intent;
    node.stopped_for = agent_api::stop_purpose(report);
    node.on_hold = report.on_hold.has_value();
    node.version = report.versions.program;
    node.rack = report.rack;
    node.pid = report.pid;
    node.agent_pid = report.agent_pid;
    node.restarts = static_cast<std::int64_t>(report.restarts);
    node.epoch = report.epoch;
    node.recovered = report.recovery ? report.recovery->done : 0;
    node.config_revision = report.config_revision;
    node.canary_problem = report.canary ? report.canary->error : "";
    node.clients_wait = report.canary && report.canary->error.empty()
                            ? std::optional(report.canary->waiting)
                            : std::nullopt;
    node.canary_p99 = report.canary && report.canary->acknowledged > 0
                          ? std::optional(report.canary->p99)
                          : std::nullopt;
    node.topics_known = report.topics_known;
    node.born = report.born;
    node.metadata_log_empty = report.metadata_log_empty;
    node.recovery_epoch = report.recovery_epoch.value_or(0);
    node.recovery_offset = report.recovery_offset.value_or(0);
    node.never_served = report.never_served.value_or(false);
    node.agent_version = report.versions.agent;
    node.generation = report.generation;
    node.desired_revision = report.desired_revision.value_or("");
    node.placement = parse_placement(report.placement.value_or(""));
    node.fenced_coordinator = report.fenced_coordinator.value_or("");
    node.drains_digest = report.drains_digest;
    node.revocations_held = report.revocations_held;
    node.revocations_obstacle = report.revocations_obstacle.value_or("");
    node.certificate_expires = report.certificate_expires;
    node.unserved_certificate.clear();
    node.symptoms = report.symptoms;
    node.conditions.clear();
    for (const auto& condition : report.conditions) {
        node.conditions.push_back(
            {condition.finding.code, condition.finding.reason, condition.finding.next_step});
        if (condition.finding.code == "CERTIFICATE_NOT_SERVED") {
            node.unserved_certificate = condition.finding.reason;
        }
    }
    node.offline_log_dirs = report.broker ? report.broker->offline_log_dirs.value_or(0) : 0;
    const bool takes_requests =
        report.broker && (report.broker->state == "RUNNING" ||
                          report.broker->state == "PENDING_CONTROLLED_SHUTDOWN");
    node.leaders = takes_requests ? report.broker->leaders.value_or(0) : 0;
    node.metadata_from = parse_metadata_from(report.metadata_from.value_or(""));
    node.controllers = report.controllers;
    node.controller = report.controller ? to_view(*report.controller) : ControllerView{};
    node.document_refused = report.exits.empty() ? "" : configuration_refusal(report.exits.back());
    node.next_start_held = report.next_start ? fmt::format("{}: {}", report.next_start->code,
                                                           report.next_start->reason)
                                             : "";
    node.restart_helps = report.next_start && report.next_start->restart_helps.value_or(false);
    node.heap_bytes = report.heap_bytes;
    const bool has_crashed = !report.exits.empty() && !report.exits.back().asked;
    node.crashed = has_crashed ? std::optional(report.exits.back().at) : std::nullopt;
    node.crash = has_crashed ? report.exits.back().code + ": " + report.exits.back().cause : "";
    take_fullest(report.disks, node);
    node.since = std::chrono::floor<std::chrono::seconds>(report.since);
}

void take_over(const zookeeper::ServerStatus& status, ZooKeeperView& server) {
    server.serving = status.serving;
    server.mode = status.mode == zookeeper::Mode::unknown ? "" : to_string(status.mode);
    server.synced_followers = status.synced_followers;
    server.pending_syncs = status.pending_syncs;
    server.zxid = status.zxid;
    server.latency_avg_ms = status.latency_avg_ms;
    server.latency_max_ms = status.latency_max_ms;
    server.connections = status.connections;
    server.outstanding = status.outstanding;
    server.version = status.version;
}

}  // namespace ballast::coordinator
