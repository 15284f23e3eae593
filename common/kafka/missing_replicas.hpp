// The partitions for which a broker could be elected leader although their log is not on its disks.
// The agent holds a start because of them, and `ballast node replace` gives them up.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/kafka/exchange.hpp"
#include "common/kafka/metadata.hpp"

namespace ballast::kafka {

// With eligible leader replicas (KIP-966, on by default from Kafka 4.1) the ISR becomes empty when
// its last member stops. For such partitions, by name ("orders-3"): the brokers that Kafka may
// elect, which are the eligible replicas and the last known leader.
using EligibleLeaders = std::map<std::string, std::vector<std::int32_t>>;

// Sends no request unless a partition has an empty ISR. `limit.time` covers all pages.
// Errors: as Exchange::ask().
boost::asio::awaitable<Result<EligibleLeaders>> ask_eligible_leaders(Exchange& exchange,
                                                                     const Metadata& metadata,
                                                                     CallLimit limit);

struct MissingReplica {
    std::string name;  // "orders-3"
    std::string topic;
    Partition partition;
};

// `logs` names the partitions that are still on the broker's disks. If the ISR is empty and
// `eligible` names no broker for the partition, any replica may be the newest. Pure.
std::vector<MissingReplica> find_missing_replicas(const Metadata& metadata,
                                                  const EligibleLeaders& eligible,
                                                  std::int32_t broker,
                                                  const std::set<std::string>& logs);

}  // namespace ballast::kafka
