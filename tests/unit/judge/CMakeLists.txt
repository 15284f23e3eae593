ballast_test(judge_test
  SOURCES paced_producer_test.cpp partition_watch_test.cpp read_log_test.cpp record_id_test.cpp
    record_log_test.cpp report_test.cpp
  DEPS ballast_judge)
