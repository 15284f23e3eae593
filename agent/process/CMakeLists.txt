ballast_library(agent_process IO
  SOURCES process_impl.cpp short_process.cpp
  DEPS ballast_base Boost::filesystem)
target_compile_definitions(ballast_agent_process PRIVATE BOOST_PROCESS_V2_SEPARATE_COMPILATION)
