ballast_library(coordinator_mirror_rules
  SOURCES maker_settings.cpp mirror_report.cpp mirror_state.cpp progress.cpp translation.cpp
  DEPS ballast_base jsoncpp_lib prometheus-cpp::core)
ballast_library(coordinator_mirror IO
  SOURCES compacted_topic.cpp creation.cpp mirror_cluster.cpp mirror_survey.cpp switchover.cpp
  DEPS ballast_admin ballast_coordinator_direct ballast_coordinator_mirror_rules)
