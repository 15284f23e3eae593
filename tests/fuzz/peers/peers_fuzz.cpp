// The body of POST /v1/peers: what an agent takes into its node.json, the next agent reads again.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "common/cluster/node_identity.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast;
    const auto peers = parse_peers({reinterpret_cast<const char*>(data), size});
    if (!peers) {
        return 0;
    }
    const auto changed = with_peers({.cluster = "demo",
                                     .name = "kafka-0",
                                     .address = "127.10.2.1",
                                     .kafka_home = "/opt/kafka",
                                     .java_home = "/opt/java",
                                     .zookeepers = {{1, "127.10.1.1"}},
                                     .secrets_dir = "/dev/shm/kafka-0"},
                                    *peers);
    if (!changed) {
        std::abort();  // it had no cluster id that could differ
    }
    const auto read = parse_node_identity(to_json(*changed));
    if (!read || to_json(*read) != to_json(*changed)) {
        std::abort();
    }
    return 0;
}
