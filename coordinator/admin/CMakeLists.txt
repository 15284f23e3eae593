ballast_grouped_library(admin IO
  GROUPS .+access+users+certificates+tokens+hosts support declared groups topics
  DEPS ballast_agent_client ballast_coordinator_agents ballast_coordinator_credentials
    ballast_coordinator_event_log ballast_coordinator_inventory ballast_coordinator_plan
    ballast_guard ballast_kafka_records ballast_platform_hosts ballast_preview ballast_secret_mask)
