ballast_test(operations_test
  SOURCES advance_test.cpp agent_upgrade_test.cpp apply_test.cpp canaries_test.cpp kept_inventories_test.cpp moved_journal_test.cpp new_settings_test.cpp next_document_test.cpp operation_book_test.cpp moving_replicas_test.cpp preferred_leaders_test.cpp sqlite_journal_test.cpp
    moving_on_disks_test.cpp unfinished_test.cpp handover_test.cpp drain_test.cpp client_check_test.cpp
    auto_throttle_test.cpp move_rounds_test.cpp waits_test.cpp judged_changes_test.cpp clock_jump_test.cpp
  DEPS ballast_coordinator_operations ballast_coordinator_store)
target_compile_definitions(operations_test
  PRIVATE BALLAST_UNFINISHED="${CMAKE_CURRENT_SOURCE_DIR}/unfinished")
ballast_test(operation_runner_test SOURCES operation_runner_test.cpp orders_test.cpp traffic_questions_test.cpp
    outdated_clients_test.cpp
  DEPS ballast_agent_decisions ballast_coordinator_operation_runner)
