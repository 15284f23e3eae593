ballast_library(agent_logs
  SOURCES log_filter.cpp log_follower.cpp log_reader.cpp log_store.cpp refusal_limit.cpp writer_thread.cpp
  FAST entry_folder.cpp file_scanner.cpp log_entry.cpp log_line.cpp log_parser.cpp
  DEPS ballast_base jsoncpp_lib Boost::headers)
ballast_library(agent_container_log IO SOURCES container_log.cpp DEPS ballast_agent_logs)
