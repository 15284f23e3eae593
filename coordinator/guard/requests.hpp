// The bodies of the Kafka requests that make a change. Each needs an approval, except for those
// that ask Kafka only to validate.
#pragma once

#include <chrono>
#include <span>
#include <string>
#include <vector>

#include "common/kafka/scram_users.hpp"
#include "coordinator/guard/guard.hpp"

namespace ballast::guard {

// A request that is not needed is empty.
struct TopicRequests {
    std::string alter_configs;
    std::string create_partitions;
};

// The ACLs of one resource are in the same request, because its first ACL denies all others.
struct AclRequests {
    std::vector<std::string> create;
    std::vector<std::string> remove;
};

// `timeout` is how long the broker may take.
std::string request_for(const Approved<TopicCreation>& change, std::chrono::milliseconds timeout);
std::string request_for(const Approved<TopicDeletion>& change, std::chrono::milliseconds timeout);
TopicRequests request_for(const Approved<TopicChange>& change, std::chrono::milliseconds timeout);
// One IncrementalAlterConfigs request for changes that add no partitions.
std::string request_for(std::span<const Approved<TopicChange>> changes);
// Each leader gets a request for its own `partitions`.
std::string request_for(const Approved<Truncation>& change,
                        const std::set<std::int32_t>& partitions,
                        std::chrono::milliseconds timeout);
std::string request_for(const Approved<BrokerChange>& change);
AclRequests request_for(const Approved<AclChange>& change);
std::string request_for(const Approved<QuotaChange>& change);
// A removal with a password sets that password, which is its first step.
std::string request_for(const Approved<UserChange>& change, kafka::ScramMechanism mechanism,
                        std::string_view password, std::string_view salt);
std::string request_for(const Approved<OffsetChange>& change);
std::string request_for(const Approved<GroupChange>& change);
std::string request_for(const Approved<GroupDeletion>& change);

std::string validation_for(const TopicCreation& change, std::chrono::milliseconds timeout);
TopicRequests validation_for(const TopicChange& change, std::chrono::milliseconds timeout);
std::string validation_for(const BrokerChange& change);
std::string validation_for(const GroupChange& change);
std::string validation_for(QuotaChange change);

}  // namespace ballast::guard
