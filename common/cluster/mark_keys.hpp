// Keys of the ConfigMap NAME-born that the coordinator writes and a pod's init container reads.
#pragma once

namespace ballast {

// The whole cluster configuration, if it has literal secrets: cluster.yaml masks them then. It is
// sealed with the replication password.
inline constexpr const char* kSealedDocument = "cluster.yaml.sealed";
// The oldest minor version of Kafka that can read the cluster's data, such as "4.2".
inline constexpr const char* kOldestKafka = "oldest-kafka";

}  // namespace ballast
