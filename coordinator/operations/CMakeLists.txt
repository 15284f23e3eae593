ballast_library(coordinator_operations
  SOURCES advance.cpp answers.cpp claims.cpp kinds.cpp operation.cpp order.cpp stalls.cpp step.cpp
    turns.cpp wait_times.cpp
    clients/canaries.cpp clients/client_check.cpp clients/client_evidence.cpp
    clients/client_readings.cpp
    drains/drain_copies.cpp drains/drain_record.cpp drains/drain_survey.cpp
    drains/drained_brokers.cpp drains/draining.cpp drains/original_orders.cpp
    journal/moved_journal.cpp journal/operation_book.cpp journal/operation_json.cpp
    journal/outdated.cpp journal/pool_change.cpp journal/roll_options_json.cpp journal/staged.cpp
    leaders/handover.cpp leaders/leaders_return.cpp leaders/preferred_leaders.cpp
    leaders/replica_orders.cpp
    moves/auto_throttle.cpp moves/move_cancel.cpp moves/move_limits.cpp moves/move_measures.cpp
    moves/move_rounds.cpp moves/move_state.cpp moves/move_steps.cpp moves/move_survey.cpp
    moves/moves.cpp
    moves/moving_on_disks.cpp moves/moving_replicas.cpp moves/replica_failures.cpp
    quorum/migrating.cpp quorum/votes.cpp
    restarts/new_agents.cpp restarts/next_document.cpp restarts/next_restarts.cpp
    restarts/node_version.cpp restarts/nodes_in_hand.cpp restarts/repair_starts.cpp restarts/restart_state.cpp
    settings/new_settings.cpp settings/settings_batches.cpp settings/settings_in_quorum.cpp
  DEPS ballast_agent_messages ballast_coordinator_plan)
ballast_library(coordinator_operation_runner IO
  SOURCES runner/aftercare.cpp runner/drain_keeper.cpp runner/give_order.cpp runner/move_questions.cpp
    runner/move_readings.cpp runner/operation_runner.cpp runner/quorum_orders.cpp runner/send_order.cpp
  DEPS ballast_coordinator_agents ballast_coordinator_operations)
