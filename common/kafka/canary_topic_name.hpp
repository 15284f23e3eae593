// The topic that the agents' canaries write to.
#pragma once

#include <chrono>
#include <string_view>

namespace ballast::kafka {

constexpr const char* kCanaryTopic = "__ballast_canary";
// During an operation, a canary writes this often. That shows a wait of half a second, and a small
// machine would feel more.
inline constexpr std::chrono::milliseconds kCanaryPeriod{200};

// `partition` is a name such as "orders-3".
inline bool is_canary_partition(std::string_view partition) {
    return partition.substr(0, partition.rfind('-')) == kCanaryTopic;
}

}  // namespace ballast::kafka
