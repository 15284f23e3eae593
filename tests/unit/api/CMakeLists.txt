ballast_test(api_test
  SOURCES coordinator_fence_test.cpp drain_routes_test.cpp jvm_routes_test.cpp log_query_test.cpp metrics_test.cpp
    probe_verb_test.cpp revocation_copy_test.cpp routes_test.cpp served_test.cpp
    ${PROJECT_SOURCE_DIR}/agent/commands/args.cpp ${PROJECT_SOURCE_DIR}/agent/commands/probe_verb.cpp
  DEPS ballast_agent_api ballast_tls CLI11::CLI11)
