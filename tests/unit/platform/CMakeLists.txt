ballast_test(platform_test
  SOURCES birth_mark_test.cpp broker_racks_test.cpp chart_wish_test.cpp cluster_secrets_test.cpp config_map_inventories_test.cpp config_map_journal_test.cpp fake_kubernetes.cpp kubernetes_api_test.cpp kubernetes_platform_test.cpp
    node_sets_test.cpp pod_keeper_test.cpp pod_templates_test.cpp time_window_test.cpp quorum_number_test.cpp stored_objects_test.cpp
    pod_decisions_test.cpp delivery_record_test.cpp release_objects_test.cpp lost_host_test.cpp lost_machines_test.cpp pool_objects_test.cpp
    advertised_addresses_test.cpp released_objects_test.cpp config_map_events_test.cpp shared_machines_test.cpp
    pod_resize_test.cpp pod_roll_test.cpp strict_objects_test.cpp
  DEPS ballast_cli ballast_coordinator_identity ballast_platform_kubernetes)
# Its fixtures declare ballast::coordinator::test, which would hide ballast::test from the others.
set_source_files_properties(chart_wish_test.cpp pod_decisions_test.cpp pod_roll_test.cpp shared_machines_test.cpp
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_compile_definitions(platform_test
  PRIVATE BALLAST_OWNED="${PROJECT_SOURCE_DIR}/tests/unit/stored/owned"
    BALLAST_CHARTED="${PROJECT_SOURCE_DIR}/tests/unit/stored/charted")
target_compile_definitions(platform_test
  PRIVATE BALLAST_REVOKED="${PROJECT_SOURCE_DIR}/tests/unit/stored/revoked"
    BALLAST_STRICT="${PROJECT_SOURCE_DIR}/tests/unit/stored/strict/kubernetes")
