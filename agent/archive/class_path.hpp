// The jars of a Kafka home in the one order that every JVM uses: a class-data archive is tied to
// the exact class path (JDK: FileMapInfo::validate_app_class_paths).
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::agent {

// libs/*.jar by name, absolute. Errors: not_found where the folder or Kafka itself is missing.
Result<std::vector<std::filesystem::path>> list_jars(const std::filesystem::path& kafka_home);

// Of Kafka or ZooKeeper, as their jars' names tell; empty: they do not.
std::string program_version(Role role, const std::vector<std::filesystem::path>& jars);

struct KafkaFiles {
    std::filesystem::path home;
    std::vector<std::filesystem::path> jars;  // as list_jars() has them
};
// Of that version: in `kafka_home`, or in the folder beside it that has the same name but for the
// version. One without a version in its name is an image's, which has no other. Errors: not_found.
Result<KafkaFiles> find_kafka(const std::filesystem::path& kafka_home, const std::string& version);

// Kafka's jars with another ZooKeeper's in the place of those that Kafka brings: from the folder
// zookeeper/VERSION beside that of all Kafkas. For TLS it needs its own Netty. Errors: not_found.
Result<std::vector<std::filesystem::path>> with_zookeeper(const KafkaFiles& kafka,
                                                          const std::string& version, bool has_tls);

}  // namespace ballast::agent
