file(GLOB stages CONFIGURE_DEPENDS *_stages.cpp)
ballast_library(coordinator_reconcile SOURCES change_plan.cpp cordons.cpp member_goals.cpp reconcile.cpp recovery_plan.cpp stage.cpp
    irreversible.cpp maintenance_status.cpp ${stages}
  DEPS ballast_coordinator_contract ballast_coordinator_operations ballast_coordinator_upkeep_rules)
file(GLOB actions CONFIGURE_DEPENDS actions/*.cpp)
ballast_library(coordinator_stage_actions IO SOURCES ${actions}
  DEPS ballast_admin ballast_coordinator_contract ballast_coordinator_operation_runner ballast_coordinator_reconcile
    ballast_coordinator_version_check)
file(GLOB gate CONFIGURE_DEPENDS gate/*.cpp)
ballast_library(coordinator_gate IO SOURCES ${gate}
  DEPS ballast_coordinator_operation_runner ballast_coordinator_stage_actions ballast_coordinator_upkeep
    ballast_coordinator_version_check)
ballast_library(coordinator_reconciler IO SOURCES reconciler.cpp DEPS ballast_coordinator_gate)
