# Prometheus alert rules for the metrics of Ballast's default rules, its agents and its coordinator.
# A critical alert should page someone. A warning can wait until working hours.
groups:
  - name: kafka
    rules:
      - alert: KafkaOfflinePartitions
        expr: sum by (job) (kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader"
          description: These partitions cannot be read or written. Run `ballast topic list --unavailable` to list the topics, and `ballast topic describe TOPIC --unavailable` to see which brokers hold their replicas.
      - alert: KafkaUnderMinIsr
        expr: sum by (job) (kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions are below min.insync.replicas"
          description: Writes with acks=all fail. Start the brokers that are down and wait until their replicas are in sync. Run `ballast topic list --at-min-isr` to list the topics.
      - alert: KafkaUnderReplicated
        expr: sum by (job) (kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions are under-replicated"
          description: A broker is down, catching up or too slow. Run `ballast top` to see which one.
      - alert: KafkaControllers
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} controllers are active instead of one"
          description: Without exactly one active controller, partition leaders are not elected reliably. Run `ballast logs --grep controller`, and check the KRaft quorum or the brokers' ZooKeeper sessions.
      - alert: KafkaUncleanLeaderElections
        expr: increase(kafka_controller_controllerstats_uncleanleaderelections_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: An out-of-sync replica was elected leader
          description: Acknowledged records may have been lost. Check which topics or brokers have unclean.leader.election.enable set.
      - alert: KafkaOfflineLogDirectory
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} log directories of {{ $labels.instance }} are offline"
          description: The broker keeps serving from its other log directories. Run `ballast node show NODE` to see which directory failed.
      - alert: KafkaRequestHandlersBusy
        expr: kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent < 0.3
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The request handlers of {{ $labels.instance }} are idle {{ $value | humanizePercentage }} of the time
          description: Below 30% idle time, requests start to queue. Check the disks and the client load.
  # Only the coordinator exports metrics of an attached cluster. These rules stand in for those above.
  - name: attached
    rules:
      - alert: KafkaOfflinePartitions
        expr: ballast_cluster_partitions{state="offline"} > 0 and on (job, instance) ballast_cluster_attached
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader"
          description: These partitions cannot be read or written. Run `ballast health` to see them, and the brokers that are down.
      - alert: KafkaUnderMinIsr
        expr: ballast_cluster_partitions{state="under_min_isr"} > 0 and on (job, instance) ballast_cluster_attached
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions are below min.insync.replicas"
          description: Writes with acks=all fail. Start the brokers that are down and wait until their replicas are in sync.
      - alert: KafkaUnderReplicated
        expr: ballast_cluster_partitions{state="under_replicated"} > 0 and on (job, instance) ballast_cluster_attached
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions are under-replicated"
          description: A broker is down, catching up or too slow. Run `ballast top` to see which one.
      - alert: KafkaControllers
        expr: ballast_cluster_active_controllers == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: No active controller is known
          description: Without one, no partition leader can be elected. Run `ballast health`, and check the KRaft controllers or ZooKeeper.
      - alert: KafkaOfflineLogDirectory
        expr: ballast_cluster_findings{code="LOG_DIR_OFFLINE"} > 0 and on (job, instance) ballast_cluster_attached
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A broker has taken a log directory offline
          description: The broker keeps serving from its other log directories. Run `ballast health` to see which broker it is.
      - alert: KafkaNodeDown
        expr: sum by (job, instance) (ballast_cluster_findings{code=~"NODE_NOT_READY|NODE_SILENT"}) > 0 and on (job, instance) ballast_cluster_attached
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} brokers or controllers are not serving"
          description: Run `ballast status` to see which ones. A restart by an operation does not count.
      - alert: BallastDiskNearlyFull
        expr: ballast_broker_disk_free_ratio < 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A disk of {{ $labels.node }} has {{ $value | humanizePercentage }} left
          description: A broker halts when its log directory is full. Free disk space or reduce retention.
      - alert: BallastCoordinatorDown
        expr: up == 0 and on (job, instance) last_over_time(ballast_cluster_attached[7d])
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot scrape the coordinator {{ $labels.instance }}
          description: No other alert about its cluster can fire. Start its service, or run `ballast attach NAME`.
  - name: findings
    rules:
      - alert: KafkaDiskHungOrSlow
        expr: ballast_cluster_findings{code=~"DISK_HUNG|BROKER_SLOW", severity!="info"} > 0
        for: 30s
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: A node's disk holds up its clients ({{ $labels.code }})
          description: Run `ballast health` to see the node, the directory, and whether the broker can be stopped.
      - alert: KafkaCanaryFailing
        expr: ballast_canary_failing > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Writes to {{ $labels.node }} fail or lose packets
          description: Run `ballast health` to see what is known about its network, disks and CPU.
      - alert: KafkaFencedBrokerTakesWrites
        expr: ballast_cluster_findings{code="FENCED_BROKER_TAKES_WRITES", severity!="info"} > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: A broker acknowledges writes that will be lost
          description: Run `ballast health` to see the broker, and stop it.
      - alert: BallastDeclarationsOutdated
        expr: ballast_cluster_findings{code="DECLARATIONS_OUTDATED", severity!="info"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The declarations are not applied, and Kafka differs from them
          description: Declared users' certificates are not renewed. Run `ballast diff`, and apply your current file.
      - alert: BallastMirrorProblem
        expr: ballast_mirror_problem > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The mirror {{ $labels.mirror }} does not copy everything ({{ $labels.code }})
          description: Run `ballast mirror status` to see the cause and the next step.
      - alert: BallastMirrorBehind
        expr: ballast_mirror_lag_seconds > 300
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The mirror {{ $labels.mirror }} is more than five minutes behind
          description: A failover would lose the records that are not copied. Run `ballast mirror status`.
      - alert: KafkaCoordinatorFailed
        expr: ballast_cluster_findings{code=~"GROUP_COORDINATOR_FAILED|GROUP_STATE_TOO_LARGE|SHARE_COORDINATOR_FAILED|TRANSACTION_COORDINATOR_FAILED", severity!="info"} > 0
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: Consumer groups or transactions cannot work ({{ $labels.code }})
          description: Run `ballast health` to see the broker and the partition.
      - alert: KafkaClientsLockedOut
        expr: ballast_cluster_findings{code=~"CONNECTION_LIMIT_REACHED|LISTENER_CERTIFICATE_EXPIRED|TLS_HANDSHAKE_FAILS", severity!="info"} > 0
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: Clients cannot connect to a broker ({{ $labels.code }})
          description: Run `ballast health` to see the listener and the cause.
      - alert: KafkaTransactionLate
        expr: ballast_cluster_findings{code=~"TRANSACTION_LATE", severity!="info"} > 0
        for: 5m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: An open transaction holds back read_committed consumers ({{ $labels.code }})
          description: Run `ballast health` to see the partitions. Abort only what `ballast kafka transactions find-hanging` lists.
      - alert: KafkaDataDamaged
        expr: ballast_cluster_findings{code=~"REPLICA_DAMAGED|CORRUPT_INDEX|DIRECTORY_NOT_WRITABLE", severity!="info"} > 0
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: A node cannot read or write some of its data ({{ $labels.code }})
          description: Run `ballast health` to see the damaged copy, and whether a sound one exists.
      - alert: KafkaBackgroundWorkStopped
        expr: ballast_cluster_findings{code=~"COMPACTION_STOPPED|THREAD_DEAD|REMOTE_INDEX_STOPPED|REPLICATION_FAILED|LEADER_UNREACHABLE", severity!="info"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A broker has stopped compacting or replicating ({{ $labels.code }})
          description: Run `ballast health` to see the broker and Kafka's error.
      - alert: KafkaTieredStorageFails
        expr: ballast_cluster_findings{code=~"REMOTE_UPLOADS_BEHIND|REMOTE_READS_FAIL|REMOTE_INDEX_LOADING", severity!="info"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A broker cannot keep up with tiered storage, or cannot read it ({{ $labels.code }})
          description: Run `ballast health` to see the broker, and when its disk will be full.
      - alert: KafkaLimitNear
        expr: ballast_cluster_findings{code=~"CONNECTIONS_NEAR_LIMIT|OPEN_FILES_NEAR_LIMIT|TOO_MANY_MEMORY_MAPS|PRODUCER_IDS_GROWING|GC_PAUSES_LONG|CPU_THROTTLED|CPU_PRESSURE", severity!="info"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A broker is running out of connections, files, memory or CPU ({{ $labels.code }})
          description: Run `ballast health` to see the limit and what uses it up.
      - alert: KafkaListenerCertificateExpiring
        expr: ballast_cluster_findings{code=~"LISTENER_CERTIFICATE_EXPIRING", severity!="info"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The certificate of a listener expires soon ({{ $labels.code }})
          description: Run `ballast health` to see the listener, the date and where to put a renewed certificate.
      - alert: KafkaCredentialExpiring
        expr: ballast_cluster_findings{code=~"CA_EXPIRING|CERTIFICATE_EXPIRING|CERTIFICATE_EXPIRED|COORDINATOR_CERTIFICATE_EXPIRING|METRICS_CERTIFICATE_EXPIRING|USER_CERTIFICATE_EXPIRING|USER_CERTIFICATE_EXPIRED|USER_CERTIFICATE_REPLACED|VAULT_TOKEN_EXPIRING", severity!="info"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A certificate or token expires, and Ballast cannot replace it ({{ $labels.code }})
          description: Run `ballast health` to see its name, the date and the command that replaces it.
      - alert: KafkaReadsFail
        expr: ballast_cluster_findings{code=~"KAFKA_READ_FAILS", severity!="info"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A broker keeps answering reads with an error ({{ $labels.code }})
          description: Run `ballast health` to see the request, the object and the error.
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
          summary: "{{ $labels.instance }} failed to apply a metadata change"
          description: The node's copy of the cluster metadata is wrong. Restart the affected nodes one at a time with `ballast roll --node NODE`.
      - alert: KafkaMetadataBehind
        expr: kafka_server_brokermetadatametrics_last_applied_record_lag_ms > 60000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The metadata of {{ $labels.instance }} is more than a minute behind the controllers
          description: This broker delays the controlled shutdown of every other broker. Run `ballast health` to check the controllers.
      - alert: KafkaControllerVotes
        expr: ballast_cluster_findings{code=~"CONTROLLERS_NO_SPARE|CONTROLLER_WITHOUT_VOTE"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Not all KRaft controllers are voting ({{ $labels.code }})
          description: Run `ballast health` to see the affected node and the command that fixes it.
  - name: zookeeper
    rules:
      - alert: ZooKeeperSlow
        expr: zookeeper_avgrequestlatency > 10
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The average request latency of {{ $labels.instance }} is {{ $value }} ms
          description: The usual cause is a slow transaction log disk. If the latency rises further, broker sessions expire.
      - alert: ZooKeeperOutstandingRequests
        expr: zookeeper_outstandingrequests > 10
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} requests are queued on {{ $labels.instance }}"
          description: The server receives requests faster than it can write them.
      - alert: ZooKeeperFsyncSlow
        expr: increase(zookeeper_fsyncthresholdexceedcount_total[10m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Transaction log fsyncs on {{ $labels.instance }} take more than a second
          description: Move the transaction log to a dedicated or faster disk.
  - name: ballast
    rules:
      - alert: BallastNodeNotReady
        expr: ballast_node_ready * on (instance) group_left (node) ballast_agent_info == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} is not ready"
          description: Run `ballast node show {{ $labels.node }}` to see the reason and the next step.
      - alert: BallastNodeHeld
        expr: ballast_node_state{state="HELD"} * on (instance) group_left (node) ballast_agent_info == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The start of {{ $labels.node }} is blocked (HELD)
          description: The node does not start until the cause is fixed. Run `ballast node show {{ $labels.node }}` to see the reason and the next step.
      - alert: BallastDiskNearlyFull
        expr: ballast_disk_free_bytes < on (instance) group_left () ballast_disk_needed_free_bytes
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left
          description: A broker halts when its log directory is full. Free disk space or reduce retention.
      - alert: BallastCertificateEndsSoon
        expr: ballast_certificate_expires_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: A certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: The agent and the coordinator cannot communicate once it has expired. Run `ballast certificates` to see the expiration dates.
      - alert: BallastBackupOutdated
        expr: ballast_coordinator_backup_usable == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The newest scheduled backup of {{ $labels.instance }} is too old or cannot be restored
          description: If the coordinator's host is lost now, the CA key or credentials can be lost with it. Run `ballast health` to see the cause.
      - alert: BallastAgentDown
        expr: up{job=~"ballast.*"} == 0 unless on (job, instance) last_over_time(ballast_cluster_attached[7d])
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Prometheus cannot scrape {{ $labels.instance }}
          description: The agent, the coordinator or their host is down. If only the agent is down, the JVM may still be serving.
      - alert: BallastCollectionFails
        expr: jmx_scrape_error > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Metrics cannot be collected from the JVM of {{ $labels.instance }}
          description: The JVM is hung or in a long pause. The agent exports the last values that it collected, together with their age.
      - alert: BallastClusterUnsafe
        expr: ballast_cluster_verdict{verdict="UNSAFE"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The cluster is UNSAFE
          description: Data cannot be written or read, or the next failure may lose data. Run `ballast health` to see all reasons.
      - alert: BallastClusterUnknown
        expr: ballast_cluster_verdict{verdict="UNKNOWN"} == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The coordinator cannot judge the cluster
          description: The brokers or the quorum may be down, or the coordinator cannot reach them. Run `ballast health` to see what it cannot read.
      - alert: BallastOperationHalted
        expr: ballast_operations{state="HALTED"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: An operation halted because a node did not recover or clients failed
          description: Ballast leaves the other nodes alone. Run `ballast operations explain` to see why, then `ballast operations resume` or `ballast operations cancel`.
      - alert: BallastOperationWaits
        expr: max by (job, operation, code) (ballast_operation_waits) > 0 unless on (job) ballast_operations{state="HALTED"} > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.operation }} has been waiting for an hour ({{ $labels.code }})"
          description: Run `ballast operations explain` to see what the operation is waiting for.
      - alert: BallastViewOld
        expr: ballast_coordinator_view_age_seconds > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The coordinator's cluster state is {{ $value | humanizeDuration }} old
          description: An agent or broker is not responding to the coordinator. Run `ballast top` to see which one.
      - alert: KafkaConsumerGroupStalled
        expr: ballast_consumergroup_stalled_seconds > 600
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The consumer group {{ $labels.consumergroup }} has not advanced for {{ $value | humanizeDuration }}
          description: Its consumers have unread records but commit no new offset. Run `ballast health` to see the partition and the offset.
      - alert: KafkaConsumerGroupBehind
        expr: ballast_consumergroup_lag_seconds > 900 and max_over_time(kafka_consumergroup_members[1h]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The consumer group {{ $labels.consumergroup }} is at least {{ $value | humanizeDuration }} behind
          description: Its consumers are too slow, or have stopped within the last hour. Run `ballast group describe` to see its members.
      - alert: BallastConsumerLagUnknown
        expr: ballast_consumergroups_complete == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The coordinator cannot measure the lag of all consumer groups
          description: The lag alerts may miss groups. The Groups page of `ballast dashboard` shows the reason.
