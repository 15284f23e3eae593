// CreatePartitions (key 37), versions 2-3: more partitions for topics that exist. With ZooKeeper
// only the controller takes it (others: 41 NOT_CONTROLLER).
#pragma once

#include <chrono>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/api.hpp"

namespace ballast::kafka {

struct CreatePartitions {
    std::string topic;
    std::int32_t count = 0;  // of partitions, with those that there are
    // Replicas of each new partition; empty: the broker chooses.
    std::vector<std::vector<std::int32_t>> assignments;
    std::chrono::milliseconds timeout{};  // of the broker
    bool validate_only = false;
};

struct CreatedPartitions {
    std::string topic;
    std::int16_t error = 0;
    std::string message;  // empty: none
};

std::string encode_create_partitions(const CreatePartitions& request);
// The first of them gives the timeout and validate_only.
std::string encode_create_partitions_of(std::span<const CreatePartitions> topics);
// Errors: invalid.
Result<std::vector<CreatedPartitions>> decode_create_partitions(std::string_view body);

}  // namespace ballast::kafka
