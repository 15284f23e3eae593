// Why Kafka does not do what it is asked, with the broker's setting that forbids it. Pure.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/result.hpp"

namespace ballast {

enum class Deed : std::uint8_t { read, create, remove, alter };

inline constexpr std::int16_t kNotControllerError = 41;

// What a broker answers to a request.
struct KafkaVerdict {
    std::int16_t error = 0;  // 0: done
    std::string message;     // Kafka's own words; empty: none
};

// "creating topic 'a': Replication factor: 3 larger than available brokers: 1. (...)"; the code is
// Kafka's name of the error.
Error to_error(const KafkaVerdict& verdict, Deed deed, const std::string& what);

// Whether a topic could not be created because it exists, and is not being deleted.
bool is_existing_topic(const Error& error);

// In ZooKeeper mode, a broker builds the whole assignment before it checks anything.
inline constexpr std::int32_t kMaxTopicPartitions = 100'000;
Result<void> check_partition_count(const std::string& topic, std::int32_t count);

}  // namespace ballast
