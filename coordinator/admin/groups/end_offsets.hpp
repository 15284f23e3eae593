// How far behind groups are: where the partitions begin and end that they read.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/list_offsets.hpp"
#include "common/kafka/metadata.hpp"
#include "common/kafka/topic_partitions.hpp"
#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/admin/groups/group.hpp"
#include "coordinator/admin/groups/read_failure.hpp"

namespace ballast {

// By topic and number; or why it is not known.
using Offsets = std::map<std::pair<std::string, std::int32_t>, Result<std::int64_t>>;

// Which leader knows the ends of which partitions; those without one go to `ends`. Pure.
std::map<std::int32_t, std::vector<kafka::TopicPartitions>> partitions_by_leader(
    const std::vector<Group>& groups, const kafka::Metadata& metadata, Offsets& ends);
// Adds the partitions that a group has neither assigned nor committed, of the topics that it reads.
// It adds at most `most`, first to the groups that have members. Pure.
void add_other_partitions(const kafka::Metadata& metadata, std::vector<Group>& groups,
                          std::size_t most = 200'000);
// Pure.
void add_ends(const Offsets& ends, std::vector<Group>& groups);
// Pure.
void add_offset_failures(std::int32_t broker, const std::vector<kafka::ListedOffset>& answer,
                         std::vector<ReadFailure>& failures);

// These block. Returns the offsets for each entry of `which`, a timestamp as in list_offsets.hpp.
// For each entry, a leader gets one request for all its partitions. `gaps` names the silent
// leaders, and `failures` gets the errors of single partitions.
std::vector<Offsets> find_offsets(AskedBrokers& brokers, const std::vector<Group>& groups,
                                  const std::vector<std::int64_t>& which,
                                  std::vector<std::string>& gaps,
                                  std::vector<ReadFailure>* failures = nullptr);
// Adds the log end and log start offsets, and with `whole_topics` the other partitions too.
void find_ends(AskedBrokers& brokers, std::vector<Group>& groups, std::vector<std::string>& gaps,
               std::vector<ReadFailure>* failures = nullptr, bool whole_topics = false);
// From the first broker that answers.
Result<kafka::Metadata> read_topics(AskedBrokers& brokers, const std::vector<std::string>& names);

}  // namespace ballast
