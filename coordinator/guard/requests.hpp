// The bodies of the Kafka requests that make a change. Each needs an approval, except for those
// that ask Kafka only to validate.
#pragma once

#include <array>
#include <chrono>
#include <span>
#include <string>
#include <vector>

#include "common/base/collect.hpp"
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
std::string request_for(std::span<const Approved<TopicCreation>> changes,
                        std::chrono::milliseconds timeout);
std::string request_for(std::span<const Approved<TopicDeletion>> changes,
                        std::chrono::milliseconds timeout);
TopicRequests request_for(std::span<const Approved<TopicChange>> changes,
                          std::chrono::milliseconds timeout);
// One IncrementalAlterConfigs request for changes that add no partitions.
std::string request_for(std::span<const Approved<TopicChange>> changes);
// Each leader gets a request for its own `partitions`.
std::string request_for(const Approved<Truncation>& change,
                        const std::set<std::int32_t>& partitions,
                        std::chrono::milliseconds timeout);
std::string request_for(const Approved<BrokerChange>& change);
AclRequests request_for(const Approved<AclChange>& change);
std::string request_for(std::span<const Approved<QuotaChange>> changes);
// The first request replaces the passwords with unknown ones, and the second deletes those.
// Errors: internal, unless each user has an approved removal.
Result<std::array<std::string, 2>> removal_requests(std::span<const Approved<UserChange>> changes,
                                                    kafka::ScramMechanism mechanism,
                                                    std::span<const std::string> users);
std::string request_for(const Approved<UserChange>& change, kafka::ScramMechanism mechanism,
                        std::string_view password, std::string_view salt);
// Errors: internal, unless each user has an approval that sets a password.
Result<std::string> request_for(std::span<const Approved<UserChange>> changes,
                                kafka::ScramMechanism mechanism,
                                std::span<const kafka::ScramPassword> passwords);
std::string request_for(const Approved<OffsetChange>& change);
std::string request_for(std::span<const Approved<GroupChange>> changes);
std::string request_for(const Approved<GroupDeletion>& change);

std::string validation_for(std::span<const TopicCreation> changes,
                           std::chrono::milliseconds timeout);
TopicRequests validation_for(std::span<const TopicChange> changes,
                             std::chrono::milliseconds timeout);
std::string validation_for(const BrokerChange& change);
std::string validation_for(std::span<const GroupChange> changes);
std::string validation_for(std::span<const QuotaChange> changes);

template <class Change>
std::vector<Change> changes_in(std::span<const Approved<Change>> approvals) {
    return to_vector(approvals, [](const auto& approval) { return *approval; });
}

}  // namespace ballast::guard
