#!/usr/bin/env python3
"""Writes the Grafana dashboards beside it, one JSON file each, from the tables below.

make_dashboards.py [--check]     --check: writes nothing, exits 1 where a file is not as it would be
"""
import json
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent / "dashboards"
DATASOURCE = {"type": "prometheus", "uid": "${datasource}"}
JOB = 'job=~"$job"'
NODE = JOB + ',instance=~"$instance"'


def attached(series: str) -> str:
    """An attached cluster has only the coordinator's metrics, which stand in for Kafka's."""
    return f" or sum({series} and on (job, instance) ballast_cluster_attached)"


def partitions(state: str) -> str:
    return attached(f'ballast_cluster_partitions{{{JOB},state="{state}"}}')


SERVING = attached(f'ballast_cluster_nodes{{{JOB},role="kafka",state="SERVING"}}')

# A panel: title, unit, what it shows as {legend: expression}, and for a single figure its limits
# {from: colour}.
CLUSTER = [
    ("Overview", [
        ("Brokers", "none", {"": f"sum(kafka_server_replicamanager_leadercount{{{JOB}}} >= bool 0)" + SERVING}, {0: "text"}),
        ("Active controllers", "none",
         {"": f"sum(kafka_controller_kafkacontroller_activecontrollercount{{{JOB}}})" + attached(f"ballast_cluster_active_controllers{{{JOB}}}")}, {0: "red", 1: "green", 2: "red"}),
        ("Offline partitions", "none",
         {"": f"sum(kafka_controller_kafkacontroller_offlinepartitionscount{{{JOB}}})" + partitions("offline")}, {0: "green", 1: "red"}),
        ("Under min ISR", "none",
         {"": f"sum(kafka_server_replicamanager_underminisrpartitioncount{{{JOB}}})" + partitions("under_min_isr")}, {0: "green", 1: "red"}),
        ("At min ISR", "none",
         {"": f"sum(kafka_server_replicamanager_atminisrpartitioncount{{{JOB}}})" + partitions("at_min_isr")}, {0: "green", 1: "orange"}),
        ("Under-replicated", "none",
         {"": f"sum(kafka_server_replicamanager_underreplicatedpartitions{{{JOB}}})" + partitions("under_replicated")}, {0: "green", 1: "orange"}),
    ]),
    ("Load", [
        ("Bytes in", "Bps", {"{{instance}}": f"sum by (instance) (rate(kafka_server_brokertopicmetrics_bytesin_total{{{JOB},topic=\"\"}}[$__rate_interval]))"}),
        ("Bytes out", "Bps", {"{{instance}}": f"sum by (instance) (rate(kafka_server_brokertopicmetrics_bytesout_total{{{JOB},topic=\"\"}}[$__rate_interval]))"}),
        ("Messages in", "cps", {"{{instance}}": f"sum by (instance) (rate(kafka_server_brokertopicmetrics_messagesin_total{{{JOB},topic=\"\"}}[$__rate_interval]))"}),
        ("Failed requests", "reqps", {
            "produce": f"sum(rate(kafka_server_brokertopicmetrics_failedproducerequests_total{{{JOB},topic=\"\"}}[$__rate_interval]))",
            "fetch": f"sum(rate(kafka_server_brokertopicmetrics_failedfetchrequests_total{{{JOB},topic=\"\"}}[$__rate_interval]))"}),
    ]),
    ("Replication", [
        ("Leaders", "none", {"{{instance}}": f"kafka_server_replicamanager_leadercount{{{JOB}}}", "{{node}}": f"ballast_broker_leaders{{{JOB}}}"}),
        ("Replicas", "none", {"{{instance}}": f"kafka_server_replicamanager_partitioncount{{{JOB}}}", "{{node}}": f"ballast_broker_replicas{{{JOB}}}"}),
        ("ISR shrinks and expansions", "ops", {
            "shrinks": f"sum(rate(kafka_server_replicamanager_isrshrinks_total{{{JOB}}}[$__rate_interval]))",
            "expansions": f"sum(rate(kafka_server_replicamanager_isrexpands_total{{{JOB}}}[$__rate_interval]))"}),
        ("Unclean leader elections", "none",
         {"": f"sum(increase(kafka_controller_controllerstats_uncleanleaderelections_total{{{JOB}}}[$__rate_interval]))"}),
    ]),
    ("Topics", [
        ("Largest topics", "bytes", {"{{topic}}": f"topk(10, sum by (topic) (kafka_log_log_size{{{JOB}}}))"}),
        ("Busiest topics", "Bps", {"{{topic}}": f"topk(10, sum by (topic) (rate(kafka_server_brokertopicmetrics_bytesin_total{{{JOB},topic!=\"\"}}[$__rate_interval])))"}),
    ]),
]
BROKER = [
    ("Requests", [
        ("Produce request time, p99", "ms", {"{{instance}}": f"kafka_network_requestmetrics_totaltimems{{{NODE},request=\"Produce\",quantile=\"0.99\"}}"}),
        ("Consumer fetch request time, p99", "ms", {"{{instance}}": f"kafka_network_requestmetrics_totaltimems{{{NODE},request=\"FetchConsumer\",quantile=\"0.99\"}}"}),
        ("Request handlers idle", "percentunit", {"{{instance}}": f"kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent{{{NODE}}}"}),
        ("Network processors idle", "percentunit", {"{{instance}}": f"kafka_network_socketserver_networkprocessoravgidle_percent{{{NODE}}}"}),
        ("Connections", "none", {"{{instance}} {{listener}}": f"sum by (instance, listener) (kafka_server_socket_server_metrics_connection_count{{{NODE}}})"}),
        ("Request queue", "none", {"{{instance}}": f"kafka_network_requestchannel_requestqueuesize{{{NODE}}}"}),
    ]),
    ("Disks", [
        ("Free disk space", "bytes", {"{{instance}} {{path}}": f"ballast_disk_free_bytes{{{NODE}}}"}),
        ("Log size", "bytes", {"{{instance}}": f"sum by (instance) (kafka_log_log_size{{{NODE}}})"}),
        ("Disk reads", "Bps", {"{{instance}}": f"rate(kafka_server_kafkaserver_linux_disk_read_bytes{{{NODE}}}[$__rate_interval])"}),
        ("Disk writes", "Bps", {"{{instance}}": f"rate(kafka_server_kafkaserver_linux_disk_write_bytes{{{NODE}}}[$__rate_interval])"}),
    ]),
    ("JVM", [
        ("Heap", "bytes", {"{{instance}}": f"jvm_memory_used_bytes{{{NODE},area=\"heap\"}}"}),
        ("Garbage collection, share of time", "percentunit", {"{{instance}} {{gc}}": f"rate(jvm_gc_collection_seconds_sum{{{NODE}}}[$__rate_interval])"}),
        ("Threads", "none", {"{{instance}}": f"jvm_threads_current{{{NODE}}}"}),
        ("Open files", "none", {"{{instance}}": f"process_open_fds{{{NODE}}}"}),
        ("CPU", "percentunit", {"{{instance}}": f"rate(process_cpu_seconds_total{{{NODE}}}[$__rate_interval])"}),
        ("Resident memory", "bytes", {"{{instance}}": f"ballast_jvm_resident_bytes{{{NODE}}}"}),
    ]),
    ("Agent", [
        ("Ready", "none", {"{{instance}}": f"ballast_node_ready{{{NODE}}}"}),
        ("JVM exits", "none", {"{{instance}} {{condition}}": f"increase(ballast_jvm_exits_total{{{NODE}}}[$__rate_interval])"}),
        ("Log entries", "ops", {"{{instance}} {{level}}": f"rate(ballast_log_entries_total{{{NODE},level=~\"WARN|ERROR|FATAL\"}}[$__rate_interval])"}),
        ("Metrics collection time", "s", {"{{instance}}": f"jmx_scrape_duration_seconds{{{NODE}}}"}),
    ]),
]
ZOOKEEPER = [
    ("Overview", [
        ("Servers reporting", "none", {"": f"count(zookeeper_numaliveconnections{{{JOB}}})"}, {0: "text"}),
        ("Leaders", "none", {"": f"count(zookeeper_numaliveconnections{{{JOB},member_type=~\"Leader|Standalone\"}})"}, {0: "red", 1: "green", 2: "red"}),
        ("Quorum size", "none", {"": f"max(zookeeper_quorumsize{{{JOB}}})"}, {0: "text"}),
    ]),
    ("Load", [
        ("Request latency, average", "ms", {"{{instance}}": f"zookeeper_avgrequestlatency{{{NODE}}}"}),
        ("Request latency, maximum", "ms", {"{{instance}}": f"zookeeper_maxrequestlatency{{{NODE}}}"}),
        ("Outstanding requests", "none", {"{{instance}}": f"zookeeper_outstandingrequests{{{NODE}}}"}),
        ("Connections", "none", {"{{instance}}": f"zookeeper_numaliveconnections{{{NODE}}}"}),
        ("Packets received", "pps", {"{{instance}}": f"rate(zookeeper_packetsreceived_total{{{NODE}}}[$__rate_interval])"}),
        ("Fsyncs slower than one second", "none", {"{{instance}}": f"increase(zookeeper_fsyncthresholdexceedcount_total{{{NODE}}}[$__rate_interval])"}),
    ]),
    ("Data", [
        ("Znodes", "none", {"{{instance}}": f"zookeeper_nodecount{{{NODE}}}"}),
        ("Watches", "none", {"{{instance}}": f"zookeeper_watchcount{{{NODE}}}"}),
        ("Transaction log", "bytes", {"{{instance}}": f"zookeeper_logdirsize{{{NODE}}}"}),
        ("Snapshots", "bytes", {"{{instance}}": f"zookeeper_datadirsize{{{NODE}}}"}),
    ]),
    ("JVM", [
        ("Heap", "bytes", {"{{instance}}": f"jvm_memory_used_bytes{{{NODE},area=\"heap\"}}"}),
        ("Garbage collection, share of time", "percentunit", {"{{instance}} {{gc}}": f"rate(jvm_gc_collection_seconds_sum{{{NODE}}}[$__rate_interval])"}),
    ]),
]
CONTROLLERS = [
    ("Overview", [
        ("Leaders", "none", {"": f"sum(kafka_controller_kafkacontroller_activecontrollercount{{{JOB}}})"}, {0: "red", 1: "green", 2: "red"}),
        ("Leader ID", "none", {"": f"max(kafka_server_raftmetrics_current_leader{{{JOB}}})"}, {0: "text"}),
        ("Fenced brokers", "none", {"": f"max(kafka_controller_kafkacontroller_fencedbrokercount{{{JOB}}})"}, {0: "green", 1: "orange"}),
        ("Metadata errors", "none", {"": f"sum(kafka_controller_kafkacontroller_metadataerrorcount{{{JOB}}})"}, {0: "green", 1: "red"}),
    ]),
    ("Metadata log", [
        ("Leader epoch (increases with each election)", "none", {"{{instance}}": f"kafka_server_raftmetrics_current_epoch{{{JOB}}}"}),
        ("Committed offset", "none", {"{{instance}}": f"kafka_server_raftmetrics_high_watermark{{{JOB}}}"}),
        ("Commit latency, average", "ms", {"{{instance}}": f"kafka_server_raftmetrics_commit_latency_avg{{{JOB}}}"}),
        ("Controller metadata lag", "ms", {"{{instance}}": f"kafka_controller_kafkacontroller_lastappliedrecordlagms{{{JOB}}}"}),
        ("Broker metadata lag", "ms", {"{{instance}}": f"kafka_server_brokermetadatametrics_last_applied_record_lag_ms{{{JOB}}}"}),
        ("Timed-out broker heartbeats", "none", {"{{instance}}": f"kafka_controller_kafkacontroller_timedoutbrokerheartbeatcount{{{JOB}}}"}),
    ]),
]
COORDINATOR = [
    ("Cluster health", [
        ("UNSAFE", "none", {"": f"max(ballast_cluster_verdict{{{JOB},verdict=\"UNSAFE\"}})"}, {0: "green", 1: "red"}),
        ("DEGRADED", "none", {"": f"max(ballast_cluster_verdict{{{JOB},verdict=\"DEGRADED\"}})"}, {0: "green", 1: "orange"}),
        ("UNKNOWN", "none", {"": f"max(ballast_cluster_verdict{{{JOB},verdict=\"UNKNOWN\"}})"}, {0: "green", 1: "orange"}),
        ("Restarts blocked", "none", {"": f"max(ballast_cluster_restart_blocked{{{JOB}}})"}, {0: "green", 1: "orange"}),
    ]),
    ("Cluster state", [
        ("Findings", "none", {"{{code}}": f"ballast_cluster_findings{{{JOB}}}"}),
        ("Nodes", "none", {"{{role}} {{state}}": f"ballast_cluster_nodes{{{JOB}}}"}),
        ("Unhealthy partitions", "none", {"{{state}}": f"ballast_cluster_partitions{{{JOB},state!=\"all\"}}"}),
        ("Age of the cluster state", "s", {"": f"ballast_coordinator_view_age_seconds{{{JOB}}}"}),
        ("Time since each node was last seen", "s", {"{{node}}": f"ballast_coordinator_heard_seconds{{{JOB}}}"}),
    ]),
    ("Rolling operations", [
        ("Unfinished operations by state", "none", {"{{state}}": f"ballast_operations{{{JOB},state!~\"DONE|CANCELLED\"}}"}),
        ("Nodes by phase", "none", {"{{phase}}": f"ballast_operation_nodes{{{JOB}}}"}),
        ("Wait reasons", "none", {"{{code}}": f"ballast_operation_waits{{{JOB}}}"}),
        ("Longest canary stall", "s", {"{{operation}}": f"ballast_operation_longest_client_wait_seconds{{{JOB}}}"}),
    ]),
    ("Coordinator process", [
        ("API requests", "reqps", {"{{route}} {{status}}": f"sum by (route, status) (rate(ballast_coordinator_requests_total{{{JOB}}}[$__rate_interval]))"}),
        ("Resident memory", "bytes", {"": f"ballast_coordinator_resident_bytes{{{JOB}}}"}),
        ("Connected dashboards", "none", {"": f"ballast_coordinator_event_subscribers{{{JOB}}}"}),
    ]),
]
CONSUMERS = [
    ("The 20 groups that are furthest behind", [
        ("Lag in records", "none", {"{{consumergroup}}": f"topk(20, ballast_consumergroup_lag_records{{{JOB}}})"}),
        ("Lag in time", "s", {"{{consumergroup}}": f"topk(20, ballast_consumergroup_lag_seconds{{{JOB}}})"}),
        ("Lag by topic", "none", {"{{consumergroup}} {{topic}}": f"topk(20, kafka_consumergroup_lag_sum{{{JOB}}})"}),
        ("Time without progress", "s", {"{{consumergroup}}": f"topk(20, ballast_consumergroup_stalled_seconds{{{JOB}}})"}),
    ]),
    ("Activity", [
        ("Records consumed", "cps", {"{{consumergroup}}": f"topk(20, sum by (consumergroup) (deriv(kafka_consumergroup_current_offset_sum{{{JOB}}}[5m])))"}),
        ("Members", "none", {"{{consumergroup}}": f"topk(20, kafka_consumergroup_members{{{JOB}}})"}),
        ("Groups beyond the limit of series", "none", {"{{level}}": f"ballast_consumergroups_omitted{{{JOB}}}"}),
    ]),
]
DASHBOARDS = {
    "cluster": ("Kafka cluster", CLUSTER, '{__name__=~"kafka_server_replicamanager_leadercount|ballast_cluster_attached"}'),
    "broker": ("Kafka broker", BROKER, "kafka_server_replicamanager_leadercount"),
    "zookeeper": ("ZooKeeper", ZOOKEEPER, "zookeeper_numaliveconnections"),
    "controllers": ("Kafka controllers", CONTROLLERS, "kafka_server_raftmetrics_current_epoch"),
    "coordinator": ("Ballast coordinator", COORDINATOR, "ballast_coordinator_info"),
    "consumers": ("Kafka consumer groups", CONSUMERS, "ballast_coordinator_info"),
}


def panel(number, place, title, unit, shown, limits=None):
    defaults = {"unit": unit, "min": 0}
    if limits:
        steps = [{"color": colour, "value": least if least else None} for least, colour in limits.items()]
        defaults["thresholds"] = {"mode": "absolute", "steps": steps}
    return {
        "id": number,
        "type": "stat" if limits else "timeseries",
        "title": title,
        "datasource": DATASOURCE,
        "gridPos": place,
        "fieldConfig": {"defaults": defaults, "overrides": []},
        "targets": [{"refId": chr(ord("A") + i), "datasource": DATASOURCE, "expr": expression, "legendFormat": legend}
                    for i, (legend, expression) in enumerate(shown.items())],
    }


def panels(rows):
    made = []
    y = 0
    for title, row in rows:
        made.append({"id": len(made) + 1, "type": "row", "title": title, "collapsed": False, "panels": [],
                     "gridPos": {"h": 1, "w": 24, "x": 0, "y": y}})
        y += 1
        stats = len(row[0]) > 3
        width, height = (24 // len(row), 4) if stats else (12, 8)
        for i, one in enumerate(row):
            per_line = 24 // width
            place = {"h": height, "w": width, "x": i % per_line * width, "y": y + i // per_line * height}
            made.append(panel(len(made) + 1, place, *one))
        y += height * (1 if stats else (len(row) + 1) // 2)
    return made


def variable(name, label, query):
    return {"name": name, "label": label, "type": "query", "datasource": DATASOURCE, "query": query, "refresh": 2,
            "includeAll": True, "multi": True, "current": {"text": "All", "value": "$__all"}, "sort": 1}


def dashboard(name, title, rows, known_by):
    variables = [{"name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus"},
                 variable("job", "Job", f"label_values({known_by}, job)")]
    if name in ("broker", "zookeeper"):
        variables.append(variable("instance", "Node", f'label_values({known_by}{{job=~"$job"}}, instance)'))
    return {
        "uid": f"ballast-{name}",
        "title": title,
        "tags": ["ballast"],
        "schemaVersion": 38,
        "editable": True,
        "time": {"from": "now-1h", "to": "now"},
        "refresh": "30s",
        "templating": {"list": variables},
        "panels": panels(rows),
    }


def main():
    wrong = []
    for name, (title, rows, known_by) in DASHBOARDS.items():
        path = HERE / f"{name}.json"
        text = json.dumps(dashboard(name, title, rows, known_by), indent=2) + "\n"
        if "--check" not in sys.argv:
            path.write_text(text)
        elif not path.exists() or path.read_text() != text:
            wrong.append(f"{path}: run {pathlib.Path(__file__).name}")
    print("\n".join(wrong))
    return 1 if wrong else 0


sys.exit(main())
