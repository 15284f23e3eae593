include(${PROJECT_SOURCE_DIR}/common/cmake/Embed.cmake)
ballast_library(document
  SOURCES broker_defaults.cpp brokers_listeners.cpp controller_listeners.cpp change.cpp check.cpp check_jvm.cpp check_listeners.cpp check_security.cpp check_storage.cpp config_conflicts.cpp config_keys.cpp config_review.cpp
          config_values.cpp foreign_files.cpp listener_pairs.cpp listeners.cpp owned_keys.cpp migration.cpp members.cpp problem.cpp protocol_version.cpp quorum.cpp
          read.cpp schema.cpp secrets.cpp value_readers.cpp value_writers.cpp values.cpp vault.cpp write.cpp
          check_declarations.cpp declaration_readers.cpp declarations.cpp pools.cpp pool_values.cpp principals.cpp security_mode.cpp security_review.cpp tls_settings.cpp
  DEPS ballast_yaml)
ballast_embed(ballast_document kKafkaKeys keys/kafka_keys.txt ballast::document::embedded)
ballast_embed(ballast_document kZooKeeperKeys keys/zookeeper_keys.txt ballast::document::embedded)
ballast_library(secret_mask FAST secret_mask.cpp DEPS ballast_document jsoncpp_lib Boost::headers)
