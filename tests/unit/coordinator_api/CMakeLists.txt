ballast_test(coordinator_api_test
  SOURCES access_test.cpp answers_test.cpp events_test.cpp metrics_test.cpp openapi_test.cpp operation_routes_test.cpp
    plan_request_test.cpp reference_page_test.cpp routes_test.cpp schema.cpp served_test.cpp
    sessions_test.cpp stray_routes_test.cpp gate_test.cpp token_file_test.cpp usage_routes_test.cpp node_routes_test.cpp
    acl_observation_test.cpp client_load_routes_test.cpp contract_test.cpp large_plan_test.cpp preview_routes_test.cpp
    risks_test.cpp
  DEPS ballast_coordinator_api)
target_compile_definitions(coordinator_api_test PRIVATE BALLAST_REPOSITORY="${PROJECT_SOURCE_DIR}")
