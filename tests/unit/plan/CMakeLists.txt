ballast_test(plan_test SOURCES birth_test.cpp controller_rule_test.cpp controller_switch_test.cpp controllers_test.cpp departures_test.cpp disk_findings_test.cpp document_change_test.cpp document_steps_test.cpp evenness_test.cpp may_stop_test.cpp min_isr_test.cpp reassignment_test.cpp rebalance_plan_test.cpp roll_plan_test.cpp
    security_change_test.cpp verdict_test.cpp migration_test.cpp disk_level_test.cpp disk_plan_test.cpp
    documented_health_codes_test.cpp stale_revision_test.cpp change_gate_test.cpp evictions_test.cpp rack_coverage_test.cpp traffic_balance_test.cpp causes_test.cpp node_findings_test.cpp
    document_keys_test.cpp rack_failure_test.cpp requested_stop_test.cpp revocation_proofs_test.cpp application_findings_test.cpp
    client_effects_test.cpp
  DEPS ballast_coordinator_plan)
target_compile_definitions(plan_test PRIVATE BALLAST_SOURCES="${PROJECT_SOURCE_DIR}")
if(TARGET rapidcheck)
  target_sources(plan_test PRIVATE one_decision_test.cpp plan_property_test.cpp)
  target_link_libraries(plan_test PRIVATE rapidcheck)
endif()
