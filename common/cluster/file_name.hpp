// The names of the files that several parts of Ballast read or write.
#pragma once

namespace ballast::file_name {

inline constexpr const char* kDocument = "cluster.yaml";
inline constexpr const char* kRecord = "cluster.json";
inline constexpr const char* kNodes = "nodes.json";
inline constexpr const char* kHosts = "hosts.yaml";
inline constexpr const char* kMachine = "machine.json";
inline constexpr const char* kNode = "node.json";
inline constexpr const char* kCoordinator = "coordinator.json";
inline constexpr const char* kUpLock = "up.lock";
inline constexpr const char* kStateLock = "state.lock";
inline constexpr const char* kIndexLock = "index.lock";
inline constexpr const char* kEvents = "events.log";
inline constexpr const char* kEnvironment = "environment.json";
inline constexpr const char* kRack = "rack.json";
inline constexpr const char* kNextDocument = "next.json";
inline constexpr const char* kQuorumRecovery = "quorum-recovery.json";
inline constexpr const char* kCaCertificate = "ca.crt";
inline constexpr const char* kCaKey = "ca.key";
inline constexpr const char* kNodeCertificate = "node.crt";
inline constexpr const char* kNodeKey = "node.key";
inline constexpr const char* kOperatorCertificate = "operator.crt";
inline constexpr const char* kOperatorKey = "operator.key";
inline constexpr const char* kTlsCertificate = "tls.crt";
inline constexpr const char* kTlsKey = "tls.key";
inline constexpr const char* kServerProperties = "server.properties";
inline constexpr const char* kMetaProperties = "meta.properties";
inline constexpr const char* kZooCfg = "zoo.cfg";
inline constexpr const char* kLog4j = "log4j.properties";

// Backups and bundles list these by their path in the cluster directory.
inline constexpr const char* kCaCertificatePath = "pki/ca.crt";
inline constexpr const char* kCaKeyPath = "pki/ca.key";
inline constexpr const char* kOperatorCertificatePath = "pki/operator.crt";
inline constexpr const char* kOperatorKeyPath = "pki/operator.key";
inline constexpr const char* kCoordinatorPath = "coordinator/coordinator.json";

}  // namespace ballast::file_name
