ballast_library(coordinator_operations
  SOURCES advance.cpp canaries.cpp kinds.cpp leaders_return.cpp move_limits.cpp move_survey.cpp moved_journal.cpp moves.cpp moving_replicas.cpp new_agents.cpp new_settings.cpp settings_in_quorum.cpp next_document.cpp outdated.cpp next_restarts.cpp nodes_in_hand.cpp
    operation.cpp operation_book.cpp operation_json.cpp preferred_leaders.cpp roll_options_json.cpp turns.cpp migrating.cpp votes.cpp move_measures.cpp move_rounds.cpp move_steps.cpp moving_on_disks.cpp
    drain_copies.cpp drain_record.cpp drain_survey.cpp drained_brokers.cpp original_orders.cpp
    draining.cpp handover.cpp replica_orders.cpp move_cancel.cpp replica_failures.cpp pool_change.cpp staged.cpp stalls.cpp
    repair_starts.cpp client_check.cpp auto_throttle.cpp
  DEPS ballast_agent_messages ballast_coordinator_plan)
ballast_library(coordinator_operation_runner IO SOURCES operation_runner.cpp send_order.cpp quorum_orders.cpp
  aftercare.cpp drain_keeper.cpp give_order.cpp move_questions.cpp
  DEPS ballast_coordinator_agents ballast_coordinator_operations)
