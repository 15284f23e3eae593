ballast_library(coordinator_usage IO
  SOURCES borrowed_agents.cpp lag_metrics.cpp lag_tracker.cpp log_tails.cpp usage_keeper.cpp
  DEPS ballast_admin prometheus-cpp::core)
