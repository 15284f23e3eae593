// The cluster's own certificate authority and the certificates it gives out.
#pragma once

#include <chrono>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"
#include "common/tls/authority.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Every client has to learn of a new CA, which takes time.
inline constexpr std::chrono::seconds kAuthorityToldEarly = std::chrono::days{365};

// By a node's name: more names for its certificate.
using NodeNames = std::map<std::string, std::vector<std::string>>;
// Those under which clients of the document's listeners with TLS find the brokers.
NodeNames names_for_clients(const document::Document& document,
                            const std::vector<NodeIdentity>& nodes);

// Makes what is missing, and anew what ends soon (certificate_look.hpp) or lost its key: the CA
// (P-256, of this cluster alone; never anew), the operator's certificate (OU=operator), the
// coordinator's (OU=coordinator, for `coordinator` too, where others find it) and one per node
// (OU=node, its name and address as subject alternative names). Also for nodes that run: who reads
// the files takes up new ones. The CA's key stays where it is. Each file is durable when it
// returns, each key 0600 and written before its certificate, so that a broken-off run is completed
// by the next. How many certificates were made. Errors: io, invalid (a file that is there cannot be
// read as what it should be).
Result<int> ensure_certificates(const ClusterFolder& folder, const std::string& cluster,
                                const std::vector<NodeIdentity>& nodes,
                                WallTime now = SystemClock().wall(),
                                FileCalls& calls = system_files(),
                                const std::string& coordinator = "localhost",
                                const NodeNames& more_names = {});

// The same for the coordinator's certificate and trusted CAs alone, where hosts make their own
// keys.
Result<int> ensure_coordinator_certificate(const ClusterFolder& folder, const std::string& address,
                                           WallTime now);

// Signs `wanted.signing_request`. The certificate expires no later than the CA. Errors: as
// load_authority(), and invalid for a bad request.
Result<std::string> sign_certificate(const ClusterFolder& folder, tls::CertificateRequest wanted,
                                     WallTime now);

// Renews the certificate in `file` with the same key and names, if the CA signed it and it is due.
// Returns whether it did. Errors: as load_authority().
Result<bool> renew_if_due(const ClusterFolder& folder, const std::filesystem::path& file,
                          WallTime now, FileCalls& calls = system_files());

// Errors: not_found, io, invalid; each names the file or its folder.
Result<tls::Authority> load_authority(const ClusterFolder& folder);

// A line with what to do for each certificate of the cluster's own that ends soon or has ended: the
// authority's, the operator's, the coordinator's. The nodes' agents tell of theirs.
std::vector<std::string> ending_certificates(const ClusterFolder& folder, WallTime now);

}  // namespace ballast
