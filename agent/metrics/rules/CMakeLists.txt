ballast_library(agent_rules
  SOURCES java_pattern.cpp read_configuration.cpp read_connection.cpp read_customizers.cpp read_rules.cpp
    rule_check.cpp self_metrics.cpp yaml_values.cpp
  FAST bean_walk.cpp matched_families.cpp names.cpp object_name_pattern.cpp pattern_outline.cpp
    replacement.cpp rule_cache.cpp rule_engine.cpp rule_evaluator.cpp rule_regex.cpp
  DEPS ballast_agent_exposition ballast_agent_jmx ballast_document ballast_yaml Boost::headers)
