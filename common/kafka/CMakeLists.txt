ballast_library(kafka
  SOURCES acls.cpp alter_partition_reassignments.cpp alter_replica_log_dirs.cpp api.cpp api_versions.cpp
    broker_questions.cpp client_quotas.cpp connection.cpp consumer.cpp create_partitions.cpp create_topics.cpp
    delete_groups.cpp delete_topics.cpp describe_cluster.cpp describe_groups.cpp elect_leaders.cpp
    describe_quorum.cpp first_snapshot.cpp errors.cpp exchange.cpp features.cpp incremental_alter_configs.cpp
    list_groups.cpp list_partition_reassignments.cpp offset_commit.cpp partition_epochs.cpp producer.cpp
    raft_voters.cpp rdkafka.cpp sasl.cpp scram_users.cpp topic_admin.cpp topic_partitions.cpp
    broker_registrations.cpp find_coordinator.cpp replication_factors.cpp missing_replicas.cpp
    delete_records.cpp describe_new_groups.cpp share_group_offsets.cpp allowed_apis.cpp broker_fence.cpp
    produce.cpp stored_metadata.cpp own_changes.cpp metadata_copy.cpp partition_replicas.cpp
    end_quorum_epoch.cpp fetch_request.cpp list_transactions.cpp list_config_resources.cpp loggers.cpp
  FAST describe_producers.cpp describe_configs.cpp describe_log_dirs.cpp describe_topic_partitions.cpp list_offsets.cpp metadata.cpp
    metadata_log.cpp offset_fetch.cpp segment_check.cpp stored_scram.cpp uuid.cpp wire_reader.cpp wire_writer.cpp
  DEPS ballast_http ballast_network PkgConfig::rdkafka IO)
ballast_library(kafka_records
  FAST decompress.cpp fetch.cpp
  DEPS ballast_kafka PkgConfig::libarchive ${BALLAST_SNAPPY})
