ballast_library(coordinator_inventory IO
  SOURCES inventory_changes.cpp inventory_json.cpp group_settings.cpp read_inventory.cpp temporary_quota.cpp
  DEPS ballast_kafka jsoncpp_lib)
