ballast_library(coordinator_model
  SOURCES bootstrap_rule.cpp
  FAST catch_up.cpp disk_growth.cpp partition_table.cpp
  DEPS ballast_base)
