// A node's own certificate, where its folder has it.
#pragma once

#include <string>
#include <string_view>

#include "common/cluster/node_folder.hpp"
#include "common/tls/context.hpp"

namespace ballast::tls {

// In a broker's folder for secrets, where clients' listeners have another certificate than the
// node: that with its key, and whose certificates count there.
constexpr const char* kClientsPair = "clients.pem";
constexpr const char* kClientsAuthority = "clients-ca.pem";

// The same two files of a listener that has its own certificate.
inline constexpr std::string_view kListenerFiles = "listener.of-";
inline std::string listener_pair(const std::string& listener) {
    return std::string(kListenerFiles) + listener + ".pem";
}
inline std::string listener_authority(const std::string& listener) {
    return std::string(kListenerFiles) + listener + "-ca.pem";
}

inline Files files_of(const NodeFolder& folders) {
    return {
        .ca = folders.ca_certificate(), .certificate = folders.certificate(), .key = folders.key()};
}

}  // namespace ballast::tls
