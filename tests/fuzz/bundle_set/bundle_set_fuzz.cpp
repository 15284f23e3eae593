// The bundle.json of a host bundle: whatever is accepted can be written and read again.
#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "coordinator/platform/hosts/bundle_generation.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto set = ballast::parse_bundle_set({reinterpret_cast<const char*>(data), size});
    if (set) {
        const auto again = ballast::parse_bundle_set(ballast::to_json(*set));
        if (!again || again->generation != set->generation) {
            std::abort();
        }
    }
    return 0;
}
