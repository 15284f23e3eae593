ballast_test(host_test
  SOURCES bundle_keys_test.cpp host_bundles_test.cpp hosts_file_test.cpp machine_departures_test.cpp
    machine_files_test.cpp machine_install_test.cpp machine_layout_test.cpp
  DEPS ballast_host)
