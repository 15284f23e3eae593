ballast_library(coordinator_model
  FAST disk_growth.cpp partition_table.cpp
  DEPS ballast_base)
