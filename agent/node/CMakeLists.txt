# The pure decisions, which see neither Asio nor a clock.
ballast_library(agent_decisions
  SOURCES command.cpp journal.cpp node.cpp node_commands.cpp node_report.cpp restart_policy.cpp state_machine.cpp
    stop_ladder.cpp
  DEPS ballast_agent_events ballast_agent_messages ballast_agent_recovery)

# What blocks on the disk.
ballast_library(agent_preparation
  SOURCES accepted_document.cpp controller_retirement.cpp join.cpp jvm_environment.cpp kept_variables.cpp machine_rack.cpp next_document.cpp format_log_dirs.cpp preparation.cpp prepare_kafka.cpp prepare_zookeeper.cpp
    chosen_java.cpp log_dir_record.cpp metadata_volume.cpp offset_checkpoints.cpp replica_copy.cpp scram_correction.cpp
  DEPS ballast_agent_class_path ballast_agent_config ballast_agent_decisions ballast_agent_facts
    ballast_agent_secrets ballast_document ballast_kafka)
