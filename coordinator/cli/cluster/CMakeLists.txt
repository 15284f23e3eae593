ballast_library(cli_bootstrap SOURCES bootstrap.cpp DEPS ballast_document)
ballast_library(cli_cluster
  SOURCES cluster_options.cpp option_checks.cpp variable_changes.cpp
          addresses.cpp agents.cpp authorities.cpp birth.cpp certificate_look.cpp certificates.cpp clean_stop.cpp cluster_folder.cpp
          cluster_id.cpp cluster_index.cpp cluster_launch.cpp cluster_preflight.cpp cluster_start.cpp
          coordinator_process.cpp departure.cpp document_file.cpp document_offer.cpp down.cpp exit_codes.cpp facts.cpp file_lock.cpp first_verdict.cpp helm_release.cpp
          interrupts.cpp java_home.cpp kafka_home.cpp log_directory.cpp lost_jvm_agent.cpp lost_jvms.cpp
          machine.cpp next_up.cpp node_layout.cpp path_rules.cpp placed_cluster.cpp preflight.cpp
          process_find.cpp process_start.cpp program_folder.cpp progress.cpp purge.cpp readiness_verdict.cpp
          readiness_wait.cpp replication_choice.cpp revisions.cpp start_plan.cpp stopper.cpp suggestion.cpp takeover.cpp up.cpp wanted_cluster.cpp
          ../overview/coordinator_client.cpp
          offline_upgrade.cpp up_report.cpp
  DEPS ballast_cli_bootstrap ballast_init_protocol ballast_http ballast_base ballast_cli_terminal ballast_agent_client ballast_document ballast_kafka ballast_coordinator_version_check ballast_cli_secret_mask ballast_jvm_options jsoncpp_lib IO)
