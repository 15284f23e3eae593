# What the machine says. Blocking: runs on the disk thread.
ballast_library(agent_facts
  SOURCES
    checkpoint_files.cpp
    clock_watch.cpp
    command_line.cpp
    crash_report.cpp
    disk_needs.cpp
    disk_reserve.cpp
    disk_space.cpp
    durable_folder.cpp
    full_disk.cpp
    java_version.cpp
    log_dir.cpp
    machine_facts.cpp
    oom_kills.cpp
    other_process.cpp
    process_watch.cpp
    safe_actions.cpp
    socket_owner.cpp
    taken_ports.cpp
    zookeeper_dir.cpp
  DEPS ballast_agent_config ballast_agent_logs)

# What ZooKeeper, or other brokers, say. Coroutines on the event loop.
ballast_library(agent_facts_zookeeper IO
  SOURCES broker_facts.cpp cluster_facts.cpp deregistration.cpp ensemble_facts.cpp partition_states.cpp registration_watch.cpp
    replica_state.cpp
  DEPS ballast_agent_recovery ballast_agent_relay ballast_zookeeper)
