ballast_library(coordinator_usage IO
  SOURCES acl_observation_keeper.cpp missing_acls.cpp borrowed_agents.cpp client_load.cpp client_load_keeper.cpp
    group_findings.cpp loss_watch.cpp lag_metrics.cpp lag_tracker.cpp log_tails.cpp mirror_keeper.cpp read_findings.cpp
    offset_watch.cpp share_watch.cpp stall_causes.cpp transaction_watch.cpp usage_keeper.cpp
  DEPS ballast_admin ballast_coordinator_mirror prometheus-cpp::core)
