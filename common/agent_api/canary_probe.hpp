// POST /v1/canary/probe: an agent tries once what a client does, on any broker of its cluster.
#pragma once

#include <json/forwards.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast::agent_api {

// Each request of a probe has this long.
inline constexpr std::chrono::seconds kProbeRequestLimit{4};

struct ProbeRequest {
    std::int32_t broker = 0;
    std::optional<std::int32_t> partition = {};  // of the canary's topic, which that broker leads
    bool is_thorough = false;  // It also opens a new connection to each of the broker's ports.
};

struct CanaryProbe {
    std::string failure = {};  // what did not work, and why; empty after a success
    // Kafka has answered the write or the read with this error, so the path to it works.
    std::string refusal = {};
    std::chrono::microseconds latency{0};  // of the write and the read together
    // The TCP packets that were sent again during slow or failed requests.
    std::int64_t retransmissions = 0;
};

Json::Value to_json_value(ProbeRequest request);
Json::Value to_json_value(CanaryProbe probe);
// Errors of both: invalid.
Result<ProbeRequest> read_probe_request(std::string_view json);
Result<CanaryProbe> read_canary_probe(std::string_view json);

}  // namespace ballast::agent_api
