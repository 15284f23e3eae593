// The limits that several parts of Ballast must agree on.
#pragma once

#include <cstddef>

namespace ballast {

inline constexpr int kOldestJava = 11;  // Java 8 is deprecated since Kafka 3.0 (KIP-750).
inline constexpr int kOldestJavaOfKafka4 = 17;
inline constexpr std::size_t kLongestPath = 4096;
inline constexpr std::size_t kLargestTokenFile = 4096;
inline constexpr std::size_t kPasswordBytes = 32;
inline constexpr std::size_t kMostListedGroups = 10'000;

}  // namespace ballast
