ballast_library(coordinator_mirror_rules
  SOURCES copy_settings.cpp disk_watch.cpp maker_settings.cpp mirror_report.cpp mirror_state.cpp partition_log.cpp
    progress.cpp translation.cpp
  DEPS ballast_base jsoncpp_lib prometheus-cpp::core)
ballast_library(coordinator_mirror IO
  SOURCES broker_link.cpp compacted_topic.cpp creation.cpp failover.cpp group_switch.cpp group_translation.cpp
    late_writes.cpp left_behind.cpp loss_checks.cpp mirror_cluster.cpp mirror_monitor.cpp mirror_routes.cpp
    mirror_survey.cpp switchover.cpp topic_sizes.cpp
  DEPS ballast_admin ballast_coordinator_direct ballast_coordinator_mirror_rules)
