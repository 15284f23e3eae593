# Each directory is one library. Subjects use each other, so they are linked as a group.
set(subjects frame output client up install status logs config operations scaling node security
  topics groups jvm support backup hosts existing)
set(dependencies ballast_admin ballast_coordinator_stage_actions ballast_coordinator_version_check
  ballast_judge)
foreach(subject ${subjects})
  file(GLOB sources CONFIGURE_DEPENDS ${subject}/*.cpp)
  ballast_library(cli_${subject} IO SOURCES ${sources} DEPS ${dependencies})
endforeach()
target_link_libraries(ballast_cli_existing PUBLIC ballast_coordinator_doctor ballast_platform_attached)
target_link_libraries(ballast_cli_frame PRIVATE CLI11::CLI11)

list(TRANSFORM subjects PREPEND ballast_cli_)
list(JOIN subjects "," group)
add_library(ballast_cli INTERFACE)
target_link_libraries(ballast_cli INTERFACE "$<LINK_GROUP:RESCAN,${group}>")

ballast_executable(ballast IO SOURCES main.cpp DEPS ballast_cli ballast_commit)
