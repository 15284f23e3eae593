// What one broker is asked about consumer groups, each for many at a time.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <string>
#include <vector>

#include "common/kafka/describe_groups.hpp"
#include "common/kafka/exchange.hpp"
#include "common/kafka/list_offsets.hpp"
#include "common/kafka/metadata.hpp"
#include "common/kafka/offset_fetch.hpp"

namespace ballast {

using Names = std::vector<std::string>;

// Its partitions keep the groups; who leads one of them coordinates those that are kept there.
constexpr const char* kOffsetsTopic = "__consumer_offsets";

// The state that a coordinator reports for a group that it does not know.
constexpr const char* kDead = "Dead";

// Errors of all: as Exchange::ask(). `limit` is that of each request; the exchange outlives them.

// The first question to a broker, of which the others need the answer: negotiates versions.
boost::asio::awaitable<Result<kafka::Metadata>> ask_offsets_topic(kafka::Exchange& exchange,
                                                                  kafka::CallLimit limit);
// This creates the offsets topic if there is none, so it counts as a change.
boost::asio::awaitable<Result<std::int32_t>> ask_coordinator_id(kafka::Exchange& exchange,
                                                                std::string group,
                                                                kafka::CallLimit limit);
// The groups that it coordinates and that are in one of these states; none: all.
// Errors also: refused (code COORDINATOR_LOAD_IN_PROGRESS and the like).
boost::asio::awaitable<Result<Names>> ask_group_names(kafka::Exchange& exchange, Names states,
                                                      kafka::CallLimit limit);

struct ToldGroups {
    std::vector<kafka::DescribedGroup> groups;
    std::vector<kafka::GroupOffsets> offsets;  // in the same order
};
// Describes groups of any type. The offsets of a share group are its start offsets.
boost::asio::awaitable<Result<ToldGroups>> ask_groups(kafka::Exchange& exchange, Names names,
                                                      kafka::CallLimit limit);

// `which` as in list_offsets.hpp.
boost::asio::awaitable<Result<std::vector<kafka::ListedOffset>>> ask_offsets(
    kafka::Exchange& exchange, std::vector<kafka::TopicPartitions> partitions, std::int64_t which,
    kafka::CallLimit limit);

}  // namespace ballast
