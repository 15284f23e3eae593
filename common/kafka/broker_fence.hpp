// Fences a KRaft broker whose process has ended, with a BrokerHeartbeat (key 63) in its name.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include "common/base/result.hpp"

namespace ballast::kafka {

struct BrokerRegistration {
    std::int64_t epoch = 0;
    std::vector<std::string> hosts;  // of its listeners
};

// The broker's last registration in one batch of the metadata log, if any. Errors: invalid.
Result<std::optional<BrokerRegistration>> find_registration(std::string_view batch,
                                                            std::int32_t broker);

// The controller refuses any other epoch than the current one, so this cannot fence a newer JVM.
std::string encode_fence_broker(std::int32_t broker, std::int64_t epoch);
// True if the broker is fenced now. Errors: invalid; refused, with Kafka's code.
Result<bool> decode_fence_broker(std::string_view body);

}  // namespace ballast::kafka
