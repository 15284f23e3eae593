ballast_test(cli_cluster_test
  SOURCES variable_changes_test.cpp first_verdict_test.cpp
          next_up_test.cpp offline_change_test.cpp purge_test.cpp
          readiness_verdict_test.cpp start_plan_test.cpp stopper_test.cpp up_report_test.cpp wanted_cluster_test.cpp
  DEPS ballast_cli)
