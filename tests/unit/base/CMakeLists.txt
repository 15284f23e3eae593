ballast_test(base_test
  SOURCES sealed_text_test.cpp address_test.cpp advice_test.cpp bytes_test.cpp clock_test.cpp cluster_nodes_test.cpp files_test.cpp json_test.cpp listener_test.cpp metadata_from_test.cpp node_identity_test.cpp
    partition_name_test.cpp plugins_test.cpp process_identity_test.cpp result_test.cpp revocations_test.cpp text_test.cpp units_test.cpp utf8_test.cpp
  DEPS ballast_base)
# clang-tidy reads generated_page.hpp with the flags of the sources beside it.
target_compile_definitions(base_test PRIVATE BALLAST_REPOSITORY="${PROJECT_SOURCE_DIR}")
if(TARGET rapidcheck)
  target_sources(base_test PRIVATE round_trips_property_test.cpp)
  target_link_libraries(base_test PRIVATE rapidcheck)
endif()
