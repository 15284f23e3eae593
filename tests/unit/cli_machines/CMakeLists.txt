ballast_test(cli_machines_test
  SOURCES hosts_file_test.cpp machine_departures_test.cpp machine_files_test.cpp machine_layout_test.cpp machine_install_test.cpp
  DEPS ballast_cli)
