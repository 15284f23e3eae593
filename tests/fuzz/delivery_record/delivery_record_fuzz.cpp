// Whatever the ConfigMap holds, a second decision with the same values changes nothing.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "coordinator/platform/kubernetes/delivery_record.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast::coordinator;
    const std::string_view record(reinterpret_cast<const char*>(data), size);
    const auto wanted = parse_deliveries("team kafka billing\n");
    const auto first = decide_deliveries(record, "", wanted, {}, {{"billing", 1}});
    const auto second = decide_deliveries(first.record, "", wanted, {}, {{"billing", 1}});
    if (first.allowed.size() != second.allowed.size() || first.refusal != second.refusal) {
        std::abort();
    }
    return 0;
}
