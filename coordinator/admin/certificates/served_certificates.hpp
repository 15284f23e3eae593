// Which certificates a cluster has, and what its ports show of them to who comes now.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

enum class Served : std::uint8_t { yes, another, unknown };

struct TlsPort {
    std::string name;  // "agent", or as the document names the listener
    std::string address;
    std::uint16_t port = 0;
    Served served = Served::unknown;
};

struct KeptCertificate {
    std::string whose;
    std::filesystem::path file;
    std::filesystem::path authority;  // that its clients trust
    std::vector<TlsPort> ports;       // that should show it; none: a client's, or the authority's
};

// Pure.
std::vector<KeptCertificate> kept_certificates(const ClusterFolder& folder,
                                               const std::vector<NodeIdentity>& nodes,
                                               const document::Document& document);

// Asks each port, with the operator's certificate; one that does not answer within two seconds
// stays unknown.
void ask_ports(const ClusterFolder& folder, std::vector<KeptCertificate>& certificates);

}  // namespace ballast
