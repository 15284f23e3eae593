ballast_library(coordinator_plan
  SOURCES revocation_proofs.cpp birth.cpp controller_rule.cpp controller_switch.cpp departures.cpp disk_findings.cpp document_change.cpp
    document_steps.cpp security_change.cpp ensemble.cpp evidence.cpp finding.cpp node_rule.cpp
    planned_restarts.cpp trouble.cpp verdict.cpp server_rule.cpp migration.cpp upgrade_notes.cpp evictions.cpp
    generations.cpp move_checks.cpp stray_rules.cpp change_gate.cpp stale_revision.cpp revision_text.cpp
    causes.cpp lost_majority.cpp failing_nodes.cpp settings_trial.cpp node_findings.cpp slow_brokers.cpp
    super_users.cpp rack_failure.cpp client_errors.cpp maintenance_advice.cpp requested_stop.cpp outdated_clients.cpp
  FAST batches.cpp broker_loads.cpp disk_level.cpp disk_plan.cpp evenness.cpp large_topics.cpp
    leader_balance.cpp leader_shares.cpp may_stop.cpp min_isr.cpp partition_counts.cpp rack_coverage.cpp
    rack_rule.cpp reassignment.cpp rebalance_plan.cpp replica_stock.cpp roll_plan.cpp settled.cpp
    working_assignment.cpp
  DEPS ballast_agent_messages ballast_coordinator_model ballast_document ballast_guard_rules)
ballast_library(coordinator_version_check SOURCES version_check.cpp
  DEPS ballast_coordinator_plan ballast_kafka)
