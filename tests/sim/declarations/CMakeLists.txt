# The unit tests of the declarations use the model too.
ballast_library(declarations_model IO SOURCES kafka_model.cpp DEPS ballast_admin ballast_coordinator_plan)

ballast_executable(declarations_simulation IO SOURCES history.cpp main.cpp
  DEPS ballast_declarations_model CLI11::CLI11)
# Planted bugs replace setting_risk(), common_rights() and RightsChange::any_becomes() of the guard.
set(risk _ZN7ballast5guard12setting_riskESt17basic_string_viewIcSt11char_traitsIcEERKSt8optionalINSt7__cxx1112basic_stringIcS3_SaIcEEEESC_)
set(common _ZN7ballast5guard13common_rightsERKNS_5kafka3AclES4_)
set(becomes _ZNK7ballast5guard12RightsChange11any_becomesERKNS_5kafka3AclEb)
target_compile_definitions(declarations_simulation
  PRIVATE SETTING_RISK="${risk}" COMMON_RIGHTS="${common}" ANY_BECOMES="${becomes}")
target_link_options(declarations_simulation PRIVATE -Wl,--wrap=${risk},--wrap=${common},--wrap=${becomes})

ballast_simulation(declarations_simulation 1000)
if(NOT BALLAST_SANITIZE)
  add_test(NAME declarations_simulation.long COMMAND declarations_simulation --histories 10000)
  set_tests_properties(declarations_simulation.long PROPERTIES LABELS "sim;slow" TIMEOUT 1500)
endif()

ballast_test(file_simulation_test SOURCES file_test.cpp DEPS ballast_coordinator_api ballast_declarations_model)
