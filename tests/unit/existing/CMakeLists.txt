ballast_test(existing_unit_test
  SOURCES attached_roll_test.cpp audit_test.cpp client_login_test.cpp controller_state_test.cpp restart_command_test.cpp
    upgrade_check_test.cpp
  DEPS ballast_coordinator_audit ballast_platform_attached)
target_compile_definitions(existing_unit_test PRIVATE BALLAST_SOURCES="${PROJECT_SOURCE_DIR}")
