ballast_library(coordinator_plan
  SOURCES batches.cpp birth.cpp controller_rule.cpp departures.cpp disk_findings.cpp document_change.cpp document_steps.cpp security_change.cpp ensemble.cpp evenness.cpp evidence.cpp finding.cpp may_stop.cpp min_isr.cpp
    node_rule.cpp partition_counts.cpp planned_restarts.cpp rack_rule.cpp reassignment.cpp rebalance_plan.cpp replica_stock.cpp roll_plan.cpp settled.cpp trouble.cpp verdict.cpp working_assignment.cpp
    server_rule.cpp migration.cpp upgrade_notes.cpp disk_level.cpp disk_plan.cpp
    broker_loads.cpp large_topics.cpp leader_balance.cpp leader_shares.cpp
    evictions.cpp generations.cpp rack_coverage.cpp move_checks.cpp stray_rules.cpp change_gate.cpp stale_revision.cpp revision_text.cpp causes.cpp lost_majority.cpp
  DEPS ballast_coordinator_model ballast_document ballast_guard_rules)
ballast_library(coordinator_version_check SOURCES version_check.cpp
  DEPS ballast_coordinator_plan ballast_kafka)
