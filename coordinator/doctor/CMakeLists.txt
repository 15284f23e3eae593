ballast_library(coordinator_audit
  SOURCES audit.cpp broker_rules.cpp fault_rules.cpp security_rules.cpp topic_rules.cpp upgrade_check.cpp upgrade_rules.cpp
  DEPS ballast_coordinator_plan ballast_coordinator_version_check ballast_kafka)
ballast_library(coordinator_doctor IO SOURCES examination.cpp fault_search.cpp report.cpp
  DEPS ballast_admin ballast_coordinator_answers ballast_coordinator_audit ballast_coordinator_direct)
