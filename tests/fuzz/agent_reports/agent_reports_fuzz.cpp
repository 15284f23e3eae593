// Reports of agents, or of anything else that holds a node's certificate.
#include <json/value.h>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "common/agent_api/canary_probe.hpp"
#include "common/agent_api/node_report.hpp"
#include "common/agent_api/quorum_recovery.hpp"
#include "common/base/json.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast;
    using namespace ballast::agent_api;
    const std::string_view json(reinterpret_cast<const char*>(data), size);
    const NodeIdentity asked{.cluster = "demo", .name = "kafka-0", .address = "127.10.2.1"};
    // What was read once is written and read again, and is the same.
    if (const auto report = read_node_report(json, asked)) {
        const auto text = to_json(to_json_value(*report));
        const auto again = read_node_report(text, asked);
        if (report->name != "kafka-0" || !again || to_json(to_json_value(*again)) != text) {
            std::abort();
        }
    }
    if (const auto server = read_zookeeper_report(json)) {
        const auto text = to_json(to_json_value(*server));
        const auto again = read_zookeeper_report(text);
        if (!again || to_json(to_json_value(*again)) != text) {
            std::abort();
        }
    }
    if (const auto log = read_metadata_log_report(json)) {
        if (read_metadata_log_report(to_json(to_json_value(*log))) != *log) {
            std::abort();
        }
    }
    (void)read_probe_request(json);
    (void)read_canary_probe(json);
    return 0;
}
