# Alerts for Prometheus: on the names of Ballast's default rules, of its agents and its coordinator.
# Severities: critical is worth waking somebody, warning is for the morning.
groups:
  - name: kafka
    rules:
      - alert: KafkaOfflinePartitions
        expr: sum by (job) (kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader"
          description: They can be neither read nor written. `ballast topic list --unavailable` names the topics, `ballast topic describe TOPIC --unavailable` the brokers that have their replicas.
      - alert: KafkaUnderMinIsr
        expr: sum by (job) (kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions are below min.insync.replicas"
          description: Writes with acks=all fail. Start the brokers that are down and wait until their replicas are in sync; `ballast topic list --at-min-isr` names the topics.
      - alert: KafkaUnderReplicated
        expr: sum by (job) (kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions have replicas that are not in sync"
          description: A broker is down, catching up or too slow. `ballast top` shows which.
      - alert: KafkaControllers
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} controllers are active instead of one"
          description: None elects leaders, or two do. Look at the brokers' sessions with ZooKeeper, ballast logs --grep controller.
      - alert: KafkaUncleanLeaderElections
        expr: increase(kafka_controller_controllerstats_uncleanleaderelections_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: A replica that was not in sync became a leader
          description: Acknowledged records may be lost. unclean.leader.election.enable allows it somewhere.
      - alert: KafkaOfflineLogDirectory
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} log directories of {{ $labels.instance }} are offline"
          description: The broker serves on from the others. `ballast node show` names the directory.
      - alert: KafkaRequestHandlersBusy
        expr: kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent < 0.3
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The request handlers of {{ $labels.instance }} are idle {{ $value | humanizePercentage }} of the time
          description: Below 30 % requests begin to wait. Look at disks and at what clients ask for.
  - name: controllers
    rules:
      - alert: KafkaMetadataErrors
        expr: >-
          kafka_controller_kafkacontroller_metadataerrorcount > 0
          or kafka_server_brokermetadatametrics_metadata_load_error_count > 0
          or kafka_server_brokermetadatametrics_metadata_apply_error_count > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} could not apply a change of the metadata"
          description: What it knows of the cluster is wrong. Restart such nodes one at a time, by `ballast roll --node`.
      - alert: KafkaMetadataBehind
        expr: kafka_server_brokermetadatametrics_last_applied_record_lag_ms > 60000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has had no news from the controllers for a minute"
          description: It holds up the clean stop of every other broker. `ballast health` shows the controllers.
      - alert: KafkaControllerVotes
        expr: ballast_cluster_findings{code=~"CONTROLLERS_NO_SPARE|CONTROLLER_WITHOUT_VOTE"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Not all controllers vote ({{ $labels.code }})
          description: "`ballast health` names the node and the command that mends it."
  - name: zookeeper
    rules:
      - alert: ZooKeeperSlow
        expr: zookeeper_avgrequestlatency > 10
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value }} ms for a request"
          description: Mostly the disk of its transaction log; sessions of brokers end when it gets worse.
      - alert: ZooKeeperOutstandingRequests
        expr: zookeeper_outstandingrequests > 10
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} requests wait at {{ $labels.instance }}"
          description: It gets more than it can write.
      - alert: ZooKeeperFsyncSlow
        expr: increase(zookeeper_fsyncthresholdexceedcount_total[10m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Syncs of the transaction log of {{ $labels.instance }} take more than a second
          description: Give the transaction log a disk of its own, or a faster one.
  - name: ballast
    rules:
      - alert: BallastNodeNotReady
        expr: ballast_node_ready * on (instance) group_left (node) ballast_agent_info == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} is not ready"
          description: "`ballast node show {{ $labels.node }}` says why, and what to do."
      - alert: BallastNodeHeld
        expr: ballast_node_state{state="HELD"} * on (instance) group_left (node) ballast_agent_info == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} is HELD: it does not start until the cause is gone"
          description: "`ballast node show {{ $labels.node }}` has the reason and the next step."
      - alert: BallastDiskNearlyFull
        expr: ballast_disk_free_bytes < on (instance) group_left () ballast_disk_needed_free_bytes
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left
          description: A broker whose log directory is full halts. Free room, or shorten retention.
      - alert: BallastCertificateEndsSoon
        expr: ballast_certificate_expires_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: A certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}
          description: Agents and coordinator stop hearing each other when it has ended.
      - alert: BallastAgentDown
        expr: up{job=~"ballast.*"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not scraped"
          description: Its agent, or its machine, is down; its JVM may well serve.
      - alert: BallastCollectionFails
        expr: jmx_scrape_error > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The JVM of {{ $labels.instance }} does not tell its metrics
          description: What is exported is the last that it told, with its age; the JVM hangs, or pauses for long.
      - alert: BallastClusterUnsafe
        expr: ballast_cluster_verdict{verdict="UNSAFE"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The cluster is UNSAFE
          description: Data cannot be written or read, or the next failure may lose some. `ballast health` has every reason.
      - alert: BallastOperationHalted
        expr: ballast_operations{state="HALTED"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A rolling operation halted, a node did not come back
          description: "Nothing else is touched. `ballast operations explain` says which node; then `resume` or `cancel`."
      - alert: BallastOperationWaits
        expr: max by (job, operation, code) (ballast_operation_waits) > 0 unless on (job) ballast_operations{state="HALTED"} > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.operation }} has waited for an hour ({{ $labels.code }})"
          description: "`ballast operations explain` says for what."
      - alert: BallastViewOld
        expr: ballast_coordinator_view_age_seconds > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: What the coordinator knows is {{ $value | humanizeDuration }} old
          description: It does not hear some agent or broker; `ballast top` shows which.
