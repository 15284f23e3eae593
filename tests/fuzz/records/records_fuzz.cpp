// A Fetch response, and the record batches that any producer may have written.
#include <cstddef>
#include <cstdint>

#include "common/kafka/fetch.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast::kafka;
    const std::string_view bytes(reinterpret_cast<const char*>(data), size);
    static_cast<void>(decode_fetch(bytes));
    static_cast<void>(sample_batches(bytes));
    static_cast<void>(visit_records(bytes, 0, [](const FetchedRecord&) { return true; },
                                    {{0, 0}, {0, 9}, {-1, 3}}));
    return 0;
}
