# Tests on real JVMs. They drive the binaries in $BALLAST_BIN, so that what is tested is what users
# run, whatever this build's options are.

ballast_library(integration_support IO
  SOURCES support/agent_login.cpp support/broken_machine.cpp support/command.cpp
    support/failure_logs.cpp support/fault_cluster.cpp support/java_clients.cpp support/records.cpp
    support/test_cluster.cpp
  DEPS ballast_judge GTest::gtest)
target_compile_definitions(ballast_integration_support
  PRIVATE BALLAST_INTEGRATION_DIR="${CMAKE_CURRENT_SOURCE_DIR}")

# Clusters of two tests would take the same addresses: each test has a network of its own, or, where
# the machine forbids that, runs alone.
set(own_network ${CMAKE_CURRENT_SOURCE_DIR}/own_network)
execute_process(COMMAND ${own_network} true RESULT_VARIABLE alone OUTPUT_QUIET ERROR_QUIET)
if(alone)
  message(STATUS "no network namespaces here: integration tests run one after the other")
  set(own_network)
endif()

# ballast_integration_run(NAME EXECUTABLE TIMEOUT seconds [SMOKE] [BESIDE]
#                         [ENVIRONMENT VARIABLE=VALUE ...])
# The tests of a file share a cluster, so a CTest test is an executable, or a filter of one. BESIDE:
# two cores are enough for it and another one; the others wait for answers that would come too late.
# SMOKE: the default tier runs it. All others are labelled slow.
function(ballast_integration_run name executable)
  cmake_parse_arguments(arg "SMOKE;BESIDE" "TIMEOUT" "ENVIRONMENT" ${ARGN})
  add_test(NAME ${name} COMMAND ${own_network} $<TARGET_FILE:${executable}>)
  set(labels integration)
  if(NOT arg_SMOKE)
    list(APPEND labels slow)
  endif()
  set(cores 2)
  if(arg_BESIDE)
    set(cores 1)
  endif()
  if(NOT own_network)
    set_tests_properties(${name} PROPERTIES RUN_SERIAL TRUE)
  endif()
  # The JVMs of a test end before their optimising compiler has paid off.
  list(APPEND arg_ENVIRONMENT JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1)
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" PROCESSORS ${cores}
    TIMEOUT ${arg_TIMEOUT} SKIP_RETURN_CODE 77
    ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN};${arg_ENVIRONMENT}")
endfunction()

# ballast_integration_test(NAME SOURCES ... and what ballast_integration_run() takes)
function(ballast_integration_test name)
  cmake_parse_arguments(arg "BESIDE" "TIMEOUT" "SOURCES;ENVIRONMENT" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  ballast_test_setup(${name} ballast_integration_support)
  set(options)
  if(arg_BESIDE)
    set(options BESIDE)
  endif()
  ballast_integration_run(${name} ${name} ${options} TIMEOUT ${arg_TIMEOUT}
    ENVIRONMENT ${arg_ENVIRONMENT})
endfunction()

# ballast_integration_share(NAME TIMEOUT seconds PATTERN...): moves these tests of an executable into
# NAME.rest, so that `--changed` can run the shorter part alone.
function(ballast_integration_share name timeout)
  list(JOIN ARGN ":" patterns)
  get_test_property(${name} ENVIRONMENT environment)
  list(APPEND environment "GTEST_FILTER=-${patterns}")
  set_tests_properties(${name} PROPERTIES ENVIRONMENT "${environment}")
  ballast_integration_run(${name}.rest ${name} TIMEOUT ${timeout}
    ENVIRONMENT "GTEST_FILTER=${patterns}")
endfunction()

# ballast_smoke_test(NAME FILTER [ci]): the cases of an executable that the default tier runs, as
# NAME.smoke; with the label ci, only `tests/run --ci` does. Together they take about 5 minutes, and
# none of them may judge a latency.
function(ballast_smoke_test name filter)
  ballast_integration_run(${name}.smoke ${name} SMOKE TIMEOUT 900 ENVIRONMENT "GTEST_FILTER=${filter}")
  set_property(TEST ${name}.smoke APPEND PROPERTY LABELS subset ${ARGN})
endfunction()

ballast_integration_test(lifecycle_test SOURCES lifecycle_test.cpp TIMEOUT 900)
ballast_smoke_test(lifecycle_test -*.L2_* ci)
ballast_integration_test(overview_test SOURCES overview_test.cpp TIMEOUT 900)
ballast_integration_test(roll_test SOURCES roll_test.cpp TIMEOUT 1500
  ENVIRONMENT GTEST_FILTER=-*HoldsWhenABroker*:*TenTimes*:*KilledAgainAndAgain*)
# In --full, rack_roll_test rolls all nodes, and the refusals share the next test's cluster.
set_property(TEST roll_test APPEND PROPERTY LABELS subset)
ballast_integration_run(roll_test.HoldsWhenABroker roll_test TIMEOUT 1800
  ENVIRONMENT GTEST_FILTER=*IsRefused*:*HoldsWhenABroker*)
foreach(filter TenTimes KilledAgainAndAgain)
  ballast_integration_run(roll_test.${filter} roll_test TIMEOUT 1800
    ENVIRONMENT GTEST_FILTER=*${filter}*)
endforeach()
ballast_integration_test(rack_roll_test SOURCES rack_roll_test.cpp TIMEOUT 3000)
ballast_integration_test(start_queue_test SOURCES start_queue_test.cpp TIMEOUT 900)
ballast_integration_test(robustness_test SOURCES robustness_test.cpp TIMEOUT 1200)
ballast_integration_share(robustness_test 1200 *ManyTimesInARow)
ballast_integration_run(robustness_test.sample robustness_test TIMEOUT 300
  ENVIRONMENT GTEST_FILTER=*ManyTimesInARow BALLAST_STOPS=3)
ballast_integration_test(agents_test SOURCES agents_test.cpp TIMEOUT 900)
ballast_integration_test(canary_feels_test SOURCES canary_feels_test.cpp TIMEOUT 600)
ballast_integration_test(broker_faults_test SOURCES broker_faults_test.cpp TIMEOUT 900)
ballast_integration_share(broker_faults_test 900 *ALockedLogDir* *AFolderOverWhich* *AVolumeOfAnotherCluster*
  *ATakenPort* *AnIdThatALiveBrokerHas* *ADamagedIndex* *AnEmptyVolumeIsNotTheFirst*)
ballast_integration_test(zookeeper_client_test SOURCES zookeeper_client_test.cpp TIMEOUT 600 BESIDE)
target_link_libraries(zookeeper_client_test PRIVATE ballast_agent_facts_zookeeper)
ballast_integration_test(zookeeper_faults_test SOURCES zookeeper_faults_test.cpp TIMEOUT 900 BESIDE)
ballast_integration_test(streams_test SOURCES streams_test.cpp TIMEOUT 600 BESIDE)
ballast_integration_test(topics_known_test SOURCES topics_known_test.cpp TIMEOUT 600 BESIDE)
ballast_integration_test(min_isr_test SOURCES min_isr_test.cpp TIMEOUT 600 BESIDE)
ballast_integration_test(names_test SOURCES names_test.cpp support/named_nodes.cpp TIMEOUT 600 BESIDE)
target_link_libraries(names_test PRIVATE ballast_http PkgConfig::rdkafka)
ballast_integration_test(next_start_test SOURCES next_start_test.cpp TIMEOUT 900)
ballast_integration_test(apply_test SOURCES apply_test.cpp changes_test.cpp TIMEOUT 900
  ENVIRONMENT GTEST_FILTER=-*DoesEachChange*)
ballast_smoke_test(apply_test *.SaysBefore*:*.RestartsNobody* ci)
ballast_integration_run(apply_test.EachChange apply_test TIMEOUT 2400
  ENVIRONMENT GTEST_FILTER=*DoesEachChange*)
ballast_integration_run(apply_test.EachChange.separately apply_test TIMEOUT 2400
  ENVIRONMENT GTEST_FILTER=*DoesEachChange* BALLAST_SEPARATELY=1)
ballast_integration_test(kafka_upgrade_test SOURCES kafka_upgrade_test.cpp TIMEOUT 1200)
ballast_integration_test(controllers_test SOURCES controllers_test.cpp TIMEOUT 900
  ENVIRONMENT GTEST_FILTER=-*OwnNodes*:*LosesNoRecord)
target_compile_definitions(controllers_test PRIVATE BALLAST_SOURCES="${PROJECT_SOURCE_DIR}")
ballast_smoke_test(controllers_test *.ARollOfAllNodesLosesNoRecord:*.OneThatIsKilled*)
ballast_integration_run(controllers_test.own_nodes controllers_test TIMEOUT 1200
  ENVIRONMENT BALLAST_CONTROLLERS=3 GTEST_FILTER=*OwnNodes*)
ballast_integration_run(controllers_test.own_nodes.all controllers_test TIMEOUT 1200
  ENVIRONMENT BALLAST_CONTROLLERS=3 GTEST_FILTER=-*LosesNoRecord)
foreach(kafka 4.0.2 4.2.2)
  ballast_integration_run(controllers_test.${kafka} controllers_test TIMEOUT 900
    ENVIRONMENT BALLAST_KAFKA=${kafka} GTEST_FILTER=*NotNoticedByClients:*EmptyDisk*)
endforeach()
ballast_integration_test(migration_test SOURCES migration_test.cpp TIMEOUT 900
  ENVIRONMENT GTEST_FILTER=*ClientsDoNotNotice*)
ballast_integration_run(migration_test.back migration_test TIMEOUT 1800
  ENVIRONMENT GTEST_FILTER=*GoesBack*-*BeforeTheCopy BALLAST_SMALL=1)
ballast_integration_run(migration_test.kills migration_test TIMEOUT 2400
  ENVIRONMENT GTEST_FILTER=*OutlivesKills* BALLAST_SMALL=1 BALLAST_TLS=1)
ballast_integration_run(migration_test.back.large migration_test TIMEOUT 1800
  ENVIRONMENT GTEST_FILTER=*GoesBack*)
ballast_integration_run(migration_test.kills.large migration_test TIMEOUT 2400
  ENVIRONMENT GTEST_FILTER=*OutlivesKills*)
ballast_integration_run(migration_test.tls migration_test TIMEOUT 1200
  ENVIRONMENT GTEST_FILTER=*ClientsDoNotNotice* BALLAST_TLS=1)
ballast_integration_test(scale_test SOURCES scale_test.cpp TIMEOUT 900)
ballast_integration_test(tls_move_test SOURCES tls_move_test.cpp TIMEOUT 3600
  ENVIRONMENT GTEST_FILTER=TlsMove.To*)
ballast_integration_run(tls_move_test.all tls_move_test TIMEOUT 3600
  ENVIRONMENT GTEST_FILTER=TlsMove.*)
ballast_integration_run(tls_move_test.kraft tls_move_test TIMEOUT 1800
  ENVIRONMENT GTEST_FILTER=KraftTlsMove.*)
ballast_integration_test(tls_listeners_test SOURCES tls_listeners_test.cpp TIMEOUT 900)
ballast_integration_share(tls_listeners_test 900 *CloseAndOpenTheFirstOne*)
ballast_integration_run(tls_listeners_test.rotations tls_listeners_test TIMEOUT 900
  ENVIRONMENT GTEST_FILTER=*ServeNewCertificates* BALLAST_ROTATIONS=20)
ballast_integration_test(security_test TIMEOUT 900
  SOURCES security_test.cpp support/kdc.cpp support/token_issuer.cpp)
target_link_libraries(security_test PRIVATE ballast_tls)
ballast_integration_test(security_matrix_test TIMEOUT 1500
  SOURCES security_matrix_test.cpp support/kdc.cpp
  ENVIRONMENT GTEST_FILTER=*/Mtls:*/Scram:*/KerberosOverTls)
ballast_integration_run(security_matrix_test.all security_matrix_test TIMEOUT 1500)
ballast_integration_run(security_matrix_test.3.8.1 security_matrix_test TIMEOUT 1500
  ENVIRONMENT BALLAST_KAFKA=3.8.1)
ballast_integration_test(zookeeper_tls_test SOURCES zookeeper_tls_test.cpp TIMEOUT 900)
target_link_libraries(zookeeper_tls_test PRIVATE ballast_agent_relay)
ballast_integration_test(vault_test SOURCES vault_test.cpp support/openbao.cpp TIMEOUT 600 BESIDE)
ballast_integration_test(acl_test SOURCES acl_test.cpp TIMEOUT 600 BESIDE)
ballast_integration_test(takeover_test SOURCES takeover_test.cpp TIMEOUT 900)
ballast_integration_test(data_kept_test SOURCES data_kept_test.cpp TIMEOUT 600 BESIDE)
ballast_integration_test(damage_test SOURCES damage_test.cpp TIMEOUT 600 BESIDE)
ballast_integration_test(sizes_test SOURCES sizes_test.cpp TIMEOUT 900)
ballast_integration_test(machine_faults_test SOURCES machine_faults_test.cpp TIMEOUT 1200)
ballast_integration_share(machine_faults_test 1200 *BeyondItsRetention* *DirsThatCannotBeWritten*
  *ACertificateThatEndsSoon*)
ballast_integration_test(jvm_faults_test SOURCES jvm_faults_test.cpp TIMEOUT 600)

add_library(kill_point MODULE support/kill_point.cpp)
target_compile_features(kill_point PRIVATE cxx_std_23)
ballast_integration_test(kill_points_test TIMEOUT 3600
  SOURCES coordinator_kill_points_test.cpp kill_points_test.cpp
  ENVIRONMENT BALLAST_KILL_POINTS=1 GTEST_FILTER=-Coordinator*:*.OfAStart:*.OfARestart*)
# These start a JVM for each write, and together they would not fit into a shard.
foreach(scenario OfAStart OfARestart OfARestartByANewDocument)
  ballast_integration_run(kill_points_test.${scenario} kill_points_test TIMEOUT 1600
    ENVIRONMENT BALLAST_KILL_POINTS=1 GTEST_FILTER=KillPoints.${scenario})
endforeach()
ballast_integration_run(kill_points_test.coordinator kill_points_test TIMEOUT 2400
  ENVIRONMENT BALLAST_KILL_POINTS=1 GTEST_FILTER=Coordinator*)
ballast_integration_run(kill_points_test.sample kill_points_test TIMEOUT 1200)
target_compile_definitions(kill_points_test
  PRIVATE BALLAST_KILL_POINT_LIBRARY="$<TARGET_FILE:kill_point>")
add_dependencies(kill_points_test kill_point)

ballast_integration_test(kafka_admin_test TIMEOUT 900
  SOURCES kafka_admin_test.cpp kafka_groups_test.cpp kafka_partitions_test.cpp
    support/kafka_admin.cpp support/topic_visibility.cpp support/kafka_tools.cpp support/kraft_broker.cpp
  ENVIRONMENT GTEST_FILTER=-*MembersGoWhile*)
target_compile_definitions(kafka_admin_test
  PRIVATE BALLAST_SCRIPTS="${PROJECT_SOURCE_DIR}/common/scripts")
ballast_integration_run(kafka_admin_test.MembersGo kafka_admin_test TIMEOUT 300
  ENVIRONMENT GTEST_FILTER=*MembersGoWhile*)
foreach(kafka 3.7.2 3.8.1)
  ballast_integration_run(kafka_admin_test.${kafka} kafka_admin_test TIMEOUT 1200
    ENVIRONMENT BALLAST_KAFKA=${kafka})
endforeach()

ballast_integration_test(page_test SOURCES page/page_test.cpp TIMEOUT 2000)
ballast_integration_test(preview_test SOURCES page/preview_test.cpp TIMEOUT 700)
ballast_integration_run(preview_test.zookeeper preview_test TIMEOUT 700 ENVIRONMENT BALLAST_PREVIEWED_KAFKA=3.9.2)
foreach(test page_test preview_test)
  target_compile_definitions(${test} PRIVATE
    BALLAST_PAGE_CHECKS="${CMAKE_CURRENT_SOURCE_DIR}/page"
    BALLAST_PAGE_OUTPUT="${CMAKE_CURRENT_BINARY_DIR}/page")
endforeach()

ballast_integration_test(schema_test SOURCES schema/schema_test.cpp TIMEOUT 700)
ballast_integration_run(schema_test.long schema_test TIMEOUT 700 ENVIRONMENT BALLAST_EXAMPLES=15)
target_compile_definitions(schema_test PRIVATE
  BALLAST_SCHEMA_CHECK="${CMAKE_CURRENT_SOURCE_DIR}/schema/schema_check.sh")

ballast_integration_test(metrics_test TIMEOUT 900
  SOURCES metrics/conformance_test.cpp metrics/exposition.cpp metrics/metrics_fixture.cpp
    metrics/prometheus_test.cpp metrics/scrapes_test.cpp)
ballast_integration_share(metrics_test 900 *OfAZooKeeperServer* *OfManyScrapes* *OfAJvmThatHangs*)
target_compile_definitions(metrics_test PRIVATE BALLAST_SOURCES="${PROJECT_SOURCE_DIR}")
ballast_integration_run(metrics_test.soak metrics_test TIMEOUT 1500
  ENVIRONMENT GTEST_FILTER=*LeaveNothingBehind BALLAST_SCRAPES=3000)

add_test(NAME large_cluster_test COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/large_cluster_test)
set_tests_properties(large_cluster_test PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 3000
  ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")

add_test(NAME manual_test COMMAND ${own_network} ${PROJECT_SOURCE_DIR}/tests/manual/run_examples
  ${PROJECT_SOURCE_DIR}/docs/getting-started.md ${PROJECT_SOURCE_DIR}/docs/security.md)
add_test(NAME connect_test COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/connect_test)
set_tests_properties(manual_test connect_test PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 1200
  ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN};JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1")

# Debian 12 and 13.
foreach(suite bookworm trixie)
  add_test(NAME packages_test.${suite} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/packages_test ${suite})
  set_tests_properties(packages_test.${suite} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 900 SKIP_RETURN_CODE 77)
endforeach()

add_test(NAME systemd_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/systemd_test)
set_tests_properties(systemd_test PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 900
  SKIP_RETURN_CODE 77)

foreach(kafka 3.9.2 4.4.0)
  add_test(NAME install_test.${kafka} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/install_test ${kafka})
  set_tests_properties(install_test.${kafka} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1500 SKIP_RETURN_CODE 77)
endforeach()

# Each machine is a network namespace.
foreach(machines 3 6)
  add_test(NAME machines_test.${machines}
    COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/machines_test ${machines})
  set_tests_properties(machines_test.${machines} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1200 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
foreach(way born migrated)
  add_test(NAME machines_quorum_test.${way}
    COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/machines_quorum_test ${way})
  set_tests_properties(machines_quorum_test.${way} PROPERTIES LABELS "integration;slow" PROCESSORS 2
    TIMEOUT 1200 SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()
foreach(test join_test lost_coordinator_test maintenance_test tiered_test)
  add_test(NAME ${test} COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/${test})
  set_tests_properties(${test} PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 1200
    SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")
endforeach()

add_test(NAME ending_access_test COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/ending_access_test)
set_tests_properties(ending_access_test PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 2400
  SKIP_RETURN_CODE 77 ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")

add_test(NAME tiered_test.strict COMMAND ${own_network} ${CMAKE_CURRENT_SOURCE_DIR}/tiered_test --strict)
set_tests_properties(tiered_test.strict PROPERTIES LABELS "integration;slow" PROCESSORS 2 TIMEOUT 1200
  ENVIRONMENT "BALLAST_BIN=${BALLAST_BIN}")

file(GLOB subjects CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */CMakeLists.txt)
list(TRANSFORM subjects REPLACE "/CMakeLists.txt" "")
ballast_add_folders(${subjects})
