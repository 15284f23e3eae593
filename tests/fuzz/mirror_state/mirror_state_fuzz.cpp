// The values of a mirror's own topics, which its user may write. The first line is the key.
#include <cstddef>
#include <cstdint>

#include "coordinator/mirror/maker_settings.hpp"
#include "coordinator/mirror/mirror_report.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast::mirror;
    const std::string text(reinterpret_cast<const char*>(data), size);
    const auto key = text.substr(0, text.find('\n'));
    Records records;
    put(records, Definition{});
    records[key] = text.substr(key.size());
    if (const auto state = parse_state("old", records)) {
        static_cast<void>(mirror_metrics({report_on(*state, 1)}));
    }
    static_cast<void>(last_copied(records, key));
    static_cast<void>(task_failure(records));
    return 0;
}
