include(${PROJECT_SOURCE_DIR}/common/cmake/Embed.cmake)
ballast_library(coordinator_answers SOURCES health_answer.cpp json_parts.cpp plan_answers.cpp
  DEPS ballast_coordinator_contract ballast_coordinator_operations)
ballast_library(coordinator_api IO
  SOURCES access.cpp admin_rows.cpp api_metrics.cpp cluster_answer.cpp document_routes.cpp events.cpp
    nodes_answer.cpp openapi.cpp operation_answers.cpp
    operation_figures.cpp operation_requests.cpp operation_routes.cpp page_routes.cpp rebalance_routes.cpp
    revision_routes.cpp routes.cpp session_file.cpp sessions.cpp setting_routes.cpp token_file.cpp topics_answer.cpp migration_routes.cpp
    log_routes.cpp staged_routes.cpp route_guards.cpp usage_routes.cpp node_routes.cpp client_load_routes.cpp
    acl_observation_routes.cpp
    may_stop_route.cpp maintenance_routes.cpp preview_routes.cpp
  DEPS ballast_coordinator_operation_runner ballast_coordinator_plan ballast_coordinator_web
    ballast_admin ballast_coordinator_answers ballast_coordinator_gate ballast_coordinator_usage
    ballast_http prometheus-cpp::core)
file(GLOB schemas CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} schemas/*.json)
ballast_embed(ballast_coordinator_api kSchemas "${schemas}" ballast::coordinator::embedded)
