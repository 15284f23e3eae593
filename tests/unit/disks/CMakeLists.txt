ballast_test(disks_unit_test
  SOURCES log_dir_record_test.cpp lost_disks_test.cpp stop_order_test.cpp
  DEPS ballast_agent_preparation ballast_cli ballast_coordinator_plan)
