ballast_library(cli_node
  SOURCES agent_upgrade.cpp lost_replicas.cpp node_page.cpp order_verdict.cpp orders.cpp
          unclean_election.cpp node_result.cpp untouched.cpp
          metadata_log.cpp
  DEPS ballast_cli_output ballast_cli_agents ballast_cli_cluster ballast_cli_errors)
