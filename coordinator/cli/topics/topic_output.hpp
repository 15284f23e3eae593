// Topics for people and for programs.
#pragma once

#include <json/value.h>

#include <string>
#include <vector>

#include "common/kafka/metadata.hpp"
#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Only topics, or partitions of one, that have any of these; none: all.
struct Trouble {
    bool under_replicated = false;
    bool at_min_isr = false;
    bool unavailable = false;

    bool any() const { return under_replicated || at_min_isr || unavailable; }
};

std::string render_topics(const std::vector<kafka::Topic>& topics, OutputFormat format,
                          const Terminal& terminal);

// The coordinator's answer to GET /v1/topics.
std::string render_troubled_topics(const Json::Value& topics, OutputFormat format,
                                   const Terminal& terminal);

// Only the partitions that have any of the troubles asked for. Those without a leader, and
// replicas out of sync, are marked.
std::string render_topic(const TopicDescription& description, const Trouble& trouble,
                         OutputFormat format, const Terminal& terminal);

}  // namespace ballast::cli
