ballast_library(coordinator_agents IO
  SOURCES agent_polls.cpp agent_reports.cpp broker_channel.cpp broker_min_isr.cpp broker_settings.cpp
    concurrent_calls.cpp controller_links.cpp controller_vote.cpp replica_moves.cpp setting_rules.cpp
    client_software.cpp jmx_beans.cpp view_keeper.cpp topic_reader.cpp topic_traffic.cpp version_facts.cpp
  FAST metadata_reader.cpp min_isr_cache.cpp partition_visitors.cpp read_schedule.cpp
  DEPS ballast_agent_client ballast_coordinator_model ballast_document ballast_kafka)
