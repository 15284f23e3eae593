ballast_library(cli_secret_mask SOURCES secret_mask.cpp DEPS ballast_document jsoncpp_lib Boost::headers)
ballast_library(cli_support
  SOURCES archive_writer.cpp bundle.cpp collect.cpp collect_cluster.cpp thread_dump.cpp
  DEPS ballast_cli_secret_mask ballast_cli_output ballast_cli_agents ballast_cli_cluster PkgConfig::libarchive)
