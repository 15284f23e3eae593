ballast_library(agent_jmx
  SOURCES perf_data.cpp rmi_stub.cpp
  FAST java_graph.cpp java_reader.cpp mbean_answers.cpp modified_utf8.cpp object_name.cpp requests.cpp
    to_value.cpp
  DEPS ballast_base OpenSSL::Crypto)
ballast_library(agent_jmx_client IO
  SOURCES bean_browser.cpp
  FAST jmx_client.cpp jrmp_connection.cpp
  DEPS ballast_agent_jmx ballast_network)
