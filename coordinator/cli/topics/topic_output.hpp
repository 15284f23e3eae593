// Topics for people and for programs.
#pragma once

#include <json/value.h>

#include <string>

#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// The answer to GET /v1/topic-list.
std::string render_topics(const Json::Value& list, OutputFormat format, const Terminal& terminal);

// The coordinator's answer to GET /v1/topics.
std::string render_troubled_topics(const Json::Value& topics, OutputFormat format,
                                   const Terminal& terminal);

// The answer to GET /v1/topics/{topic}. Partitions without a leader or with out-of-sync replicas
// are marked.
std::string render_topic(const Json::Value& topic, OutputFormat format, const Terminal& terminal);

}  // namespace ballast::cli
