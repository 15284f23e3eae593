ballast_library(agent_api IO
  SOURCES canary_routes.cpp command_routes.cpp controllers_route.cpp document_route.cpp jmx_json.cpp jvm_routes.cpp log_query.cpp log_route.cpp members_route.cpp
    coordinator_fence.cpp drain_routes.cpp kafka_version_routes.cpp partition_logs_route.cpp quorum_recovery_routes.cpp
    dynamic_settings_routes.cpp metrics_body.cpp metrics_routes.cpp probe_routes.cpp replica_routes.cpp revocation_copy.cpp routes.cpp rule_check_json.cpp
    scram_records_route.cpp
  DEPS ballast_agent_acls ballast_agent_canary ballast_agent_decisions ballast_agent_preparation ballast_agent_facts ballast_agent_facts_zookeeper
    ballast_agent_health ballast_agent_logs
    ballast_agent_collection ballast_agent_metrics ballast_agent_relay ballast_agent_client ballast_http)
