// Any file can be read as a keystore. Without a store password, no checksum stops damaged input.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "common/tls/java_stores.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast;
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    const auto store = tls::read_java_store(text, {.store = {}, .key = "changeit"});
    if (store && !store->key && !store->chain.empty()) {
        std::abort();
    }
    return 0;
}
