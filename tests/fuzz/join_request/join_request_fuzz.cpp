// What a joining host is given and sends: the coordinator's URL, a signing request and a report.
#include <json/value.h>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>

#include "common/base/json.hpp"
#include "common/tls/authority.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast;
    static const auto kAuthority = tls::Authority::create("fuzz").value();
    const std::string text(reinterpret_cast<const char*>(data), size);
    if (const auto endpoint = parse_coordinator_url(text);
        endpoint && (endpoint->address.empty() || endpoint->port == 0)) {
        std::abort();
    }
    // The host keeps its key, so a certificate never comes with one.
    if (const auto issued = kAuthority.issue({.name = "host", .signing_request = text});
        issued && !text.empty() && !issued->key.empty()) {
        std::abort();
    }
    if (const auto root = parse_json(text); root && root->isObject()) {
        (void)parse_host_report(*root);
    }
    return 0;
}
