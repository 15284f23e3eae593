ballast_add_folders(init config extensions secrets logs events health recovery facts process node archive upgrade jmx
  metrics relay canary api)

ballast_executable(ballast-agent IO
  SOURCES agent.cpp agent_upgrade.cpp agent_view.cpp args.cpp ask_coordinator.cpp birth_question.cpp broker_rack.cpp check_verb.cpp dead_broker.cpp departure.cpp exit_inquiry.cpp health_watch.cpp init_reports.cpp journal_keeper.cpp jvm_watch.cpp listener_renewal.cpp served_node.cpp
    log_intake.cpp main.cpp offered_document.cpp probe_port.cpp probe_verb.cpp running_watch.cpp servers.cpp start_sequence.cpp
    verbs.cpp
    controller_only_verb.cpp shutdown_without_quorum.cpp
  DEPS ballast_agent_api ballast_agent_archive ballast_agent_canary ballast_agent_container_log ballast_agent_facts ballast_agent_facts_zookeeper
    ballast_agent_recovery ballast_agent_secret_stores ballast_agent_upgrade ballast_init_client ballast_tls ballast_web_config CLI11::CLI11)
