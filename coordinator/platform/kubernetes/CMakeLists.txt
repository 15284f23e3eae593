ballast_library(platform_kubernetes IO
  SOURCES birth_mark.cpp broker_racks.cpp chart_replicas.cpp chart_wish.cpp cluster_files.cpp
    cluster_secrets.cpp config_map_inventories.cpp config_map_journal.cpp config_map_migration.cpp kubernetes_api.cpp
    kubernetes_platform.cpp node_sets.cpp pod_folder.cpp pod_keeper.cpp pod_nodes.cpp
    pod_templates.cpp quorum_number.cpp time_window.cpp volume_sizes.cpp
    chart_consent.cpp chart_declarations.cpp chart_reader.cpp image_guard.cpp kept_objects.cpp kept_volumes.cpp pod_findings.cpp pod_watch.cpp release_keeper.cpp release_status.cpp
    release_verdict.cpp lost_machines.cpp own_pod.cpp sealed_state.cpp user_secrets.cpp former_super_users.cpp
    advertised_addresses.cpp service_ports.cpp broker_services.cpp cancelled_scaling.cpp field_owners.cpp new_objects.cpp pool_storage.cpp
    config_map_events.cpp shared_machines.cpp delivery_record.cpp
    pod_resize.cpp pod_roll.cpp pod_updates.cpp
  DEPS ballast_coordinator_credentials ballast_coordinator_platform)
