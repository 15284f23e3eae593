ballast_grouped_library(cli IO
  GROUPS frame+output+client up+status install+hosts+backup+mirror config+scaling node+logs
    operations+security+support+existing topics+groups+jvm
  DEPS ballast_admin ballast_coordinator_doctor ballast_coordinator_mirror ballast_coordinator_stage_actions
    ballast_coordinator_version_check ballast_host ballast_import ballast_judge ballast_platform_attached)
target_link_libraries(ballast_cli PRIVATE CLI11::CLI11)

ballast_executable(ballast IO SOURCES main.cpp DEPS ballast_cli ballast_commit)
