// Whatever may stand in a file of ZooKeeper's: what is taken for the cluster's id stands there.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "coordinator/state/cluster_id.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view bytes(reinterpret_cast<const char*>(data), size);
    for (const auto& id : ballast::cluster_ids_in(bytes)) {
        if (id.empty() || id.size() > ballast::kMostClusterIdData) {
            std::abort();
        }
    }
    return 0;
}
