ballast_add_folders(init config extensions secrets logs events health recovery facts process node archive upgrade jmx
  metrics relay canary symptoms acls api)

ballast_executable(ballast-agent IO
  SOURCES agent.cpp agent_upgrade.cpp agent_view.cpp dead_broker.cpp init_reports.cpp
    journal_keeper.cpp main.cpp probe_port.cpp served_node.cpp servers.cpp commands/args.cpp
    commands/check_verb.cpp commands/controller_only_verb.cpp commands/probe_verb.cpp
    commands/verbs.cpp start/ask_coordinator.cpp start/birth_question.cpp start/broker_rack.cpp
    start/agent_settings.cpp start/offered_document.cpp start/recovery_question.cpp start/start_sequence.cpp stop/broker_fencing.cpp stop/departure.cpp stop/own_check.cpp
    start/former_vote.cpp start/peer_revocations.cpp start/replica_replacement.cpp start/settings_repair.cpp
    stop/shutdown_without_quorum.cpp watch/certificate_fetch.cpp watch/exit_inquiry.cpp watch/health_watch.cpp
    watch/jvm_watch.cpp watch/listener_renewal.cpp watch/log_intake.cpp watch/running_watch.cpp watch/symptom_watch.cpp
  DEPS ballast_agent_api ballast_agent_archive ballast_agent_canary ballast_agent_container_log ballast_agent_facts ballast_agent_facts_zookeeper
    ballast_agent_recovery ballast_agent_secret_stores ballast_agent_symptoms ballast_agent_upgrade ballast_init_client ballast_tls ballast_web_config ballast_commit CLI11::CLI11)
