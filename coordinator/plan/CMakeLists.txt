ballast_library(coordinator_plan
  SOURCES ensemble.cpp evidence.cpp finding.cpp held_replicas.cpp
    changes/birth.cpp changes/change_gate.cpp changes/client_effects.cpp changes/controller_switch.cpp
    changes/document_change.cpp changes/document_steps.cpp changes/generations.cpp
    changes/migration.cpp changes/outdated_clients.cpp changes/revision_text.cpp
    changes/security_change.cpp changes/settings_trial.cpp changes/stale_revision.cpp
    changes/super_users.cpp changes/upgrade_notes.cpp
    health/causes.cpp health/client_errors.cpp health/disk_findings.cpp health/failing_nodes.cpp
    health/lost_majority.cpp health/maintenance_advice.cpp health/node_findings.cpp
    health/planned_restarts.cpp health/rack_failure.cpp health/operator_proofs.cpp health/revocation_proofs.cpp
    health/slow_brokers.cpp health/stray_rules.cpp health/trouble.cpp health/verdict.cpp
    placement/move_checks.cpp
    stops/controller_rule.cpp stops/departures.cpp stops/evictions.cpp stops/node_rule.cpp
    stops/requested_stop.cpp stops/server_rule.cpp
  FAST min_isr.cpp
    health/evenness.cpp health/partition_counts.cpp
    placement/broker_loads.cpp placement/disk_level.cpp placement/disk_plan.cpp
    placement/large_topics.cpp placement/leader_balance.cpp placement/leader_shares.cpp
    placement/rack_coverage.cpp placement/rack_rule.cpp placement/reassignment.cpp
    placement/rebalance_plan.cpp placement/replica_stock.cpp placement/working_assignment.cpp
    stops/batches.cpp stops/may_stop.cpp stops/roll_plan.cpp stops/settled.cpp
  DEPS ballast_agent_messages ballast_coordinator_model ballast_document ballast_guard_rules)
ballast_library(coordinator_version_check
  SOURCES changes/finalize_check.cpp changes/version_check.cpp
  DEPS ballast_coordinator_plan ballast_kafka)
