ballast_library(coordinator_platform IO SOURCES external_nodes.cpp placed_cluster.cpp DEPS ballast_platform_local)
ballast_add_folders(local hosts kubernetes attached)
