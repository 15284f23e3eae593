ballast_library(coordinator_upkeep_rules
  SOURCES canary_repair.cpp canary_watch.cpp default_min_isr.cpp former_brokers.cpp healing.cpp leftover_throttle.cpp lost_users.cpp new_brokers.cpp outdated_defaults.cpp settings_plan.cpp settings_record.cpp settings_repair.cpp slow_broker_healing.cpp stray_nodes.cpp
  DEPS ballast_coordinator_agents ballast_kafka ballast_coordinator_operations jsoncpp_lib)
ballast_library(coordinator_upkeep IO
  SOURCES canary_keeper.cpp declarations_keeper.cpp registration_keeper.cpp revocation_keeper.cpp settings_keeper.cpp state_keeper.cpp
    backup_keeper.cpp disk_keeper.cpp certificate_keeper.cpp expiry_findings.cpp healing_keeper.cpp leak_keeper.cpp lost_users_keeper.cpp open_access_notice.cpp operator_keeper.cpp slow_broker_keeper.cpp stored_settings.cpp
  DEPS ballast_admin ballast_coordinator_operation_runner ballast_coordinator_store ballast_coordinator_upkeep_rules)
