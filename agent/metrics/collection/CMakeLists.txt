include(${PROJECT_SOURCE_DIR}/common/cmake/Embed.cmake)
ballast_library(agent_collection IO
  SOURCES jvm_families.cpp rule_source.cpp rule_trial.cpp
  FAST bean_reader.cpp collector.cpp second_names.cpp
  DEPS ballast_agent_jmx_client ballast_agent_rules)
ballast_embed(ballast_agent_collection kKafkaRules ../defaults/kafka.yml ballast::agent::embedded)
ballast_embed(ballast_agent_collection kZooKeeperRules ../defaults/zookeeper.yml ballast::agent::embedded)
