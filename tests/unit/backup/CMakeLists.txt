ballast_test(backup_test SOURCES backup_file_test.cpp backup_restore_test.cpp owned_files_test.cpp
    backup_keeper_test.cpp disk_keeper_test.cpp
  DEPS ballast_cli ballast_coordinator_upkeep)
