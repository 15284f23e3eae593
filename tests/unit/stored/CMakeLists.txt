ballast_test(stored_test SOURCES directory_migration_test.cpp drained_test.cpp healing_test.cpp joined_test.cpp maintained_test.cpp
    migrating_test.cpp mirrored_test.cpp owned_test.cpp pooled_test.cpp probed_test.cpp records_test.cpp repairing_test.cpp
    secured_test.cpp splitting_test.cpp stored_test.cpp strict_test.cpp switched_test.cpp upgraded_test.cpp
  DEPS ballast_agent_events ballast_agent_preparation ballast_cli ballast_coordinator_api
    ballast_coordinator_identity ballast_coordinator_mirror_rules
    ballast_coordinator_reconcile ballast_coordinator_store ballast_coordinator_upkeep_rules
    ballast_platform_kubernetes)
target_compile_definitions(stored_test
  PRIVATE BALLAST_RELEASED="${CMAKE_CURRENT_SOURCE_DIR}/released"
    BALLAST_STORED="${CMAKE_CURRENT_SOURCE_DIR}"
    BALLAST_MIGRATING="${CMAKE_CURRENT_SOURCE_DIR}/migrating"
    BALLAST_CHARTED="${CMAKE_CURRENT_SOURCE_DIR}/charted"
    BALLAST_JOINED="${CMAKE_CURRENT_SOURCE_DIR}/joined"
    BALLAST_DRAINED="${CMAKE_CURRENT_SOURCE_DIR}/drained"
    BALLAST_HEALING="${CMAKE_CURRENT_SOURCE_DIR}/healing"
    BALLAST_MAINTAINED="${CMAKE_CURRENT_SOURCE_DIR}/maintained"
    BALLAST_MIRRORED="${CMAKE_CURRENT_SOURCE_DIR}/mirrored"
    BALLAST_OWNED="${CMAKE_CURRENT_SOURCE_DIR}/owned"
    BALLAST_REPAIRING="${CMAKE_CURRENT_SOURCE_DIR}/repairing"
    BALLAST_SPLITTING="${CMAKE_CURRENT_SOURCE_DIR}/splitting"
    BALLAST_SWITCHED="${CMAKE_CURRENT_SOURCE_DIR}/switched"
    BALLAST_POOLED="${CMAKE_CURRENT_SOURCE_DIR}/pooled"
    BALLAST_RECORDS="${CMAKE_CURRENT_SOURCE_DIR}/records")
