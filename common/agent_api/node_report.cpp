#include "common/agent_api/node_report.hpp"

#include <json/json.h>

#include "common/agent_api/members.hpp"
#include "common/agent_api/symptoms.hpp"

namespace ballast::agent_api {

// Of the program, the version is named by the node's role.
struct VersionsOf {
    const std::string& role;
    Versions& versions;
};

// Not in an unnamed namespace: members.hpp finds them by their arguments.
void members(auto& json, Finding& finding) {
    json("code", finding.code);
    json("reason", finding.reason);
    json("next_step", finding.next_step);
    json.if_any("restart_helps", finding.restart_helps);
}

void members(auto& json, ActiveCondition& condition) {
    members(json, condition.finding);
    json("since", condition.since);
}

void members(auto& json, OnHold& hold) {
    json("by", hold.by);
    json("reason", hold.reason);
    json("since", hold.since);
}

void members(auto& json, StateChange& change) {
    json.with_millis("at", change.at);
    json("from", change.from);
    json("to", change.to);
    json("code", change.code);
    json("reason", change.reason);
}

void members(auto& json, JvmExit& exit) {
    json("pid", exit.pid);
    json("exit_code", exit.exit_code);
    json("signal", exit.signal);
    json("asked", exit.asked);
    json("at", exit.at);
    json("code", exit.code);
    json("cause", exit.cause);
    json("clean", exit.clean);
}

void members(auto& json, ProbeResult& probe) {
    json("ok", probe.ok);
    json("reason", probe.reason);
}

void members(auto& json, Probes& probes) {
    json("startup", probes.startup);
    json("live", probes.live);
    json("ready", probes.ready);
}

void members(auto& json, Disk& disk) {
    json("path", disk.path);
    json("free_bytes", disk.free_bytes);
    json("total_bytes", disk.total_bytes);
    json("needed_free_bytes", disk.needed_free_bytes);
    json("write_error", disk.write_error);
}

void members(auto& json, Recovery& recovery) {
    json("done", recovery.done);
    json("total", recovery.total);
    json("eta_seconds", recovery.left);
}

void members(auto& json, BrokerFigures& broker) {
    json("state", broker.state);
    json("controller", broker.controller);
    json("under_replicated", broker.under_replicated);
    json("under_min_isr", broker.under_min_isr);
    json("at_min_isr", broker.at_min_isr);
    json("offline_log_dirs", broker.offline_log_dirs);
    json("request_handler_idle", broker.request_handler_idle);
    json.if_any("leaders", broker.leaders);
}

void members(auto& json, zookeeper::ServerStatus& server) {
    std::string mode(to_string(server.mode));
    json("serving", server.serving);
    json("mode", mode);
    server.mode = zookeeper::parse_mode(mode);
    json("version", server.version);
    json.as_hex("zxid", server.zxid);
    json("latency_min_ms", server.latency_min_ms);
    json("latency_avg_ms", server.latency_avg_ms);
    json("latency_max_ms", server.latency_max_ms);
    json("received", server.received);
    json("sent", server.sent);
    json("connections", server.connections);
    json("outstanding", server.outstanding);
    json("node_count", server.node_count);
    json("synced_followers", server.synced_followers);
    json("pending_syncs", server.pending_syncs);
}

void members(auto& json, ControllerFigures& controller) {
    json("leads", controller.leads);
    json("active_brokers", controller.active_brokers);
    json("migration", controller.migration);
    json("zookeeper_lag", controller.zookeeper_lag);
    json("zookeeper_brokers", controller.zookeeper_brokers);
}

void members(auto& json, GcFigures& gc) {
    json("pauses", gc.pauses);
    json("pause_ms", gc.time);
    json("seconds", gc.span);
}

void members(auto& json, CanaryFigures& canary) {
    json("since", canary.since);
    json("acknowledged", canary.acknowledged);
    json("failed", canary.failed);
    json("p99_ms", canary.p99);
    json("longest_ms", canary.longest);
    json("waiting_ms", canary.waiting);
    json("error", canary.error);
}

void members(auto& json, Symptom& symptom) {
    json("code", symptom.code);
    json("severity", symptom.severity);
    json("reason", symptom.reason);
    json("next_step", symptom.next_step);
    json("partition", symptom.partition);
    json.if_any("damaged_broker", symptom.damaged_broker);
    json.if_any("last_seen", symptom.last_seen);
    json.if_any("unreachable_broker", symptom.unreachable_broker);
}

void members(auto& json, DiskTiming& disk) {
    json("path", disk.path);
    json("waiting_ms", disk.waiting);
    json("shortest_ms", disk.shortest);
    json("busy", disk.is_busy);
    json("idle", disk.is_idle);
}

void members(auto& json, FailedLogin& login) {
    json("controller", login.controller);
    json("reason", login.reason);
}

void members(auto& json, ControllerPorts& ports) {
    json("used", ports.used);
    json("tested", ports.tested);
    json("failed", ports.failed);
}

void members(auto& json, Rejection& rejection) {
    json("host", rejection.host);
    json("principal", rejection.principal);
    json("operation", rejection.operation);
    json("resource", rejection.resource);
    json("name", rejection.name);
}

void members(auto& json, ClientError& error) {
    json("request", error.request);
    json("error", error.error);
    json("topic", error.topic);
    json("listener", error.listener);
    json("count", error.count);
    json("recent", error.recent);
    json("since", error.since);
    json("lasted_seconds", error.lasted);
    json("quiet_seconds", error.quiet);
    json("streak_count", error.streak_count);
    json("streak_readings", error.streak_readings);
    json.if_any("limit", error.limit);
    json.if_any("rejection", error.rejection);
}

void members(auto& json, ThrottledClient& client) {
    json("quota", client.quota);
    json("user", client.user);
    json("client_id", client.client_id);
    json("delay_ms", client.delay);
    json("since", client.since);
    json("lasted_seconds", client.lasted);
}

void members(auto& json, Rebalancing& group) {
    json("group", group.group);
    json("reason", group.reason);
    json("count", group.count);
    json("quiet_seconds", group.quiet);
}

void members(auto& json, TopicWrites& writes) {
    json("topic", writes.topic);
    json("requests", writes.requests);
    json("bytes", writes.bytes);
    json("request_rate", writes.request_rate);
}

void members(auto& json, ClientTraffic& traffic) {
    json("topics", traffic.topics);
    json("complete", traffic.is_complete);
    json("commits", traffic.commits);
    json("logins", traffic.logins);
}

void members(auto& json, ClientErrors& clients) {
    json("reading", clients.reading);
    json("errors", clients.errors);
    json("throttled", clients.throttled);
    json("rebalancing", clients.rebalancing);
    json.if_any("traffic", clients.traffic);
}

void members(auto& json, Symptoms& symptoms) {
    json("found", symptoms.found);
    json("disks", symptoms.disks);
    json("produce_ms", symptoms.produce_ms);
    json.if_any("jvm_started", symptoms.jvm_started);
    json.if_any("controller_ports", symptoms.controller_ports);
    json.if_any("clients", symptoms.clients);
    json("completes_writes", symptoms.completes_writes);
}

void members(auto& json, VersionsOf& of) {
    json("agent", of.versions.agent);
    json(of.role.c_str(), of.versions.program);
    json("java", of.versions.java);
    json.if_any("init_protocol", of.versions.init_protocol);
    json.if_any("agent_sha256", of.versions.agent_sha256);
}

void members(auto& json, NodeReport& report) {
    json("cluster", report.cluster);
    json("name", report.name);
    json("role", report.role);
    json("id", report.id);
    json("address", report.address);
    json("rack", report.rack);
    json("state", report.state);
    json("ready", report.ready);
    json("code", report.code);
    json("reason", report.reason);
    json("next_step", report.next_step);
    json("since", report.since);
    json("intent", report.intent);
    json.if_any("stopped_for", report.stopped_for);
    json("on_hold", report.on_hold);
    json("conditions", report.conditions);
    json("transitions", report.transitions);
    json("last_exits", report.exits);
    json("pid", report.pid);
    json("agent_pid", report.agent_pid);
    json("incarnation", report.incarnation);
    json("restarts", report.restarts);
    json("heap_bytes", report.heap_bytes);
    json("rss_bytes", report.rss_bytes);
    json("config_revision", report.config_revision);
    json("epoch", report.epoch);
    json("probes", report.probes);
    json("disks", report.disks);
    json("recovery", report.recovery);
    json("broker", report.broker);
    json("zookeeper", report.zookeeper);
    json("gc", report.gc);
    VersionsOf versions{report.role, report.versions};
    json("versions", versions);
    json("certificate_expires", report.certificate_expires);
    json("canary", report.canary);
    json("topics_known", report.topics_known);
    json.if_any("born", report.born);
    json.if_any("metadata_log_empty", report.metadata_log_empty);
    json.if_any("recovery_epoch", report.recovery_epoch);
    json.if_any("recovery_offset", report.recovery_offset);
    json.if_any("never_served", report.never_served);
    json.if_any("generation", report.generation);
    json.if_any("desired_revision", report.desired_revision);
    json.if_any("placement", report.placement);
    json.if_any("fenced_coordinator", report.fenced_coordinator);
    json.if_any("drains_digest", report.drains_digest);
    json.if_any("revocations_held", report.revocations_held);
    json.if_any("revocations_obstacle", report.revocations_obstacle);
    json.if_any("drained", report.drained);
    json("next_start", report.next_start);
    json.if_any("controller", report.controller);
    json.if_any("metadata_from", report.metadata_from);
    json.if_any("controllers", report.controllers);
    auto symptoms = report.symptoms ? std::optional(*report.symptoms) : std::nullopt;
    json.if_any("symptoms", symptoms);
    report.symptoms = symptoms ? std::make_shared<const Symptoms>(*std::move(symptoms)) : nullptr;
}

namespace {

// `must` is there in every answer that is one.
template <class T>
Result<T> read(std::string_view text, const char* must) {
    TRY(const auto json, parse_json(text));
    TRY_VOID(JsonView(json).string(must));
    return from_object<T>(json);
}

}  // namespace

Json::Value to_json_value(NodeReport report) {
    auto json = MemberWriter::to_value(report);
    // The newest exit once more, for scripts.
    const auto& exits = json["last_exits"];
    json["last_exit"] = exits.empty() ? Json::Value() : exits[exits.size() - 1];
    json["clean_stop"] = exits.empty() ? Json::Value() : json["last_exit"]["clean"];
    return json;
}

Result<NodeReport> read_node_report(std::string_view json, const NodeIdentity& asked) {
    TRY(auto report, read<NodeReport>(json, "state"));
    if (report.cluster != asked.cluster || report.name != asked.name ||
        report.role != to_string(asked.role) || report.id != asked.id) {
        return fail(
            ErrorKind::invalid,
            fmt::format(
                "the agent at {} should be {} of cluster '{}', but it is {} of cluster '{}'",
                asked.address, asked.name, asked.cluster, report.name, report.cluster),
            "WRONG_NODE");
    }
    return report;
}

Json::Value to_json_value(zookeeper::ServerStatus status) {
    return MemberWriter::to_value(status);
}

Result<zookeeper::ServerStatus> read_zookeeper_report(std::string_view json) {
    return read<zookeeper::ServerStatus>(json, "mode");
}

}  // namespace ballast::agent_api
