// Which certificates a cluster has, and what its ports show of them to who comes now.
#pragma once

#include <json/value.h>

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

struct TlsPort {
    std::string name;  // "agent", or as the document names the listener
    std::string address;
    std::uint16_t port = 0;
    std::string presented = {};  // in PEM; empty if it did not answer
};

struct KeptCertificate {
    std::string whose;
    std::filesystem::path file;       // empty if it is on another host
    std::filesystem::path authority;  // that its clients trust
    std::vector<TlsPort> ports;       // that should show it; none: a client's, or the authority's
    std::string text = {};            // in PEM; empty if it is not known

    bool is_presented_by(const TlsPort& port) const {
        return !port.presented.empty() && text.contains(port.presented);
    }
};

std::vector<KeptCertificate> kept_certificates(const ClusterFolder& folder,
                                               const std::vector<NodeIdentity>& nodes,
                                               const document::Document& document);

// The members, with their whole identity where the cluster directory has it. Errors: io.
Result<std::vector<NodeIdentity>> described_nodes(const AdminCluster& cluster);

// The file with the trusted CAs. On hosts only the coordinator has one until the CA is imported.
std::filesystem::path trusted_authorities(const ClusterFolder& folder);

// Reads the certificates and connects to their ports; each has two seconds to answer. On hosts a
// node's certificate is the one that its agent presents. Errors: those of the configuration, io.
Result<std::vector<KeptCertificate>> inspect_certificates(const AdminCluster& cluster);

// The schema Certificate.
Json::Value certificate_value(const KeptCertificate& certificate);

}  // namespace ballast
