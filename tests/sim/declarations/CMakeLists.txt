# The unit tests of the declarations use the model too.
ballast_library(declarations_model IO SOURCES kafka_model.cpp DEPS ballast_admin ballast_coordinator_plan)

ballast_executable(declarations_simulation IO SOURCES history.cpp main.cpp
  DEPS ballast_declarations_model CLI11::CLI11)
# One planted bug replaces guard::setting_risk().
set(risk _ZN7ballast5guard12setting_riskESt17basic_string_viewIcSt11char_traitsIcEERKSt8optionalINSt7__cxx1112basic_stringIcS3_SaIcEEEESC_)
target_compile_definitions(declarations_simulation PRIVATE SETTING_RISK="${risk}")
target_link_options(declarations_simulation PRIVATE -Wl,--wrap=${risk})

ballast_simulation(declarations_simulation 1000)
if(NOT BALLAST_SANITIZE)
  add_test(NAME declarations_simulation.long COMMAND declarations_simulation --histories 10000)
  set_tests_properties(declarations_simulation.long PROPERTIES LABELS "sim;slow" TIMEOUT 1500)
endif()
