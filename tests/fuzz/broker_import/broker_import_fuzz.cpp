// Any server.properties can be imported and searched for secrets.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "common/base/properties.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/import/broker_import.hpp"
#include "coordinator/import/properties_file.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast;
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    const auto imported = import_cluster({parse_properties(text)});
    const auto reading = document::read(to_short_yaml(imported.document), "imported");
    if (reading &&
        reading->document.kafka.listeners.size() != imported.document.kafka.listeners.size()) {
        std::abort();
    }
    std::vector<std::string> warnings;
    static_cast<void>(read_server_properties(text, warnings));
    static_cast<void>(document::without_secret(std::string(text)));
    return 0;
}
