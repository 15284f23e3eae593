# The gate for the cluster configuration needs only these rules, and no Kafka protocol.
ballast_library(guard_rules SOURCES effect.cpp quorum_effects.cpp risky_settings.cpp DEPS ballast_base jsoncpp_lib)
ballast_library(guard
  SOURCES access_effects.cpp acl_checks.cpp acl_rights.cpp acl_words.cpp group_effects.cpp
    quota_words.cpp requests.cpp topic_effects.cpp user_rights.cpp
  DEPS ballast_coordinator_contract ballast_guard_rules ballast_coordinator_inventory ballast_document)
