#include "common/agent_api/canary_probe.hpp"

#include "common/agent_api/members.hpp"

namespace ballast::agent_api {

void members(auto& json, ProbeRequest& request) {
    json.required("broker", request.broker);
    json.if_any("partition", request.partition);
    json("thorough", request.is_thorough);
}

void members(auto& json, CanaryProbe& probe) {
    json.required("failure", probe.failure);
    json("refusal", probe.refusal);
    json("latency_us", probe.latency);
    json("retransmissions", probe.retransmissions);
}

Json::Value to_json_value(ProbeRequest request) {
    return MemberWriter::to_value(request);
}

Json::Value to_json_value(CanaryProbe probe) {
    return MemberWriter::to_value(probe);
}

Result<ProbeRequest> read_probe_request(std::string_view json) {
    return read_message<ProbeRequest>(json);
}

Result<CanaryProbe> read_canary_probe(std::string_view json) {
    return read_message<CanaryProbe>(json);
}

}  // namespace ballast::agent_api
