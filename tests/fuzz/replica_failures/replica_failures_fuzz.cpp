// Log entries of a broker: what is quoted from them is one short line of valid UTF-8.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "common/base/utf8.hpp"
#include "coordinator/operations/moves/replica_failures.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view entries(reinterpret_cast<const char*>(data), size);
    const auto found = ballast::coordinator::find_replica_failure(1, entries, {{"files", {0}}});
    if (found && (found->message.size() > 500 || found->message.contains('\n') ||
                  !ballast::is_valid_utf8(found->message))) {
        std::abort();
    }
    return 0;
}
