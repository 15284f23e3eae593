ballast_integration_test(disks_test SOURCES disks_test.cpp TIMEOUT 1200)
