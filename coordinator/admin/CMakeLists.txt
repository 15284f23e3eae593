# Each directory is one library. Subjects use each other, so they are linked as a group.
set(subjects topics groups access users certificates tokens support hosts declared)
set(dependencies ballast_agent_client ballast_coordinator_agents ballast_coordinator_credentials
  ballast_coordinator_event_log ballast_coordinator_inventory ballast_coordinator_plan
  ballast_guard ballast_kafka_records ballast_platform_hosts)
foreach(subject ${subjects})
  file(GLOB sources CONFIGURE_DEPENDS ${subject}/*.cpp)
  ballast_library(admin_${subject} IO SOURCES ${sources} DEPS ${dependencies})
endforeach()
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
ballast_library(admin_core IO SOURCES ${sources} DEPS ${dependencies})

list(TRANSFORM subjects PREPEND ballast_admin_)
list(JOIN subjects "," group)
add_library(ballast_admin INTERFACE)
target_link_libraries(ballast_admin INTERFACE "$<LINK_GROUP:RESCAN,ballast_admin_core,${group}>")
