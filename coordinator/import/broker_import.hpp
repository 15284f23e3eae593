// Translates Kafka's own properties files into a cluster configuration. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/document/document.hpp"

namespace ballast {

using ImportedProperties = std::map<std::string, std::string>;

struct ImportedCluster {
    document::Document document;
    std::vector<std::string> left_out;  // settings that Ballast manages, each with the reason
    std::vector<std::string> warnings;  // how the new cluster differs from the one in the files
    std::vector<std::string> changed_defaults;  // The files relied on Kafka's default for these.
};

// Each file is the server.properties of a broker or a controller, or a zoo.cfg. Security is carried
// over or made stricter: no listener that had TLS or authentication comes out without it.
ImportedCluster import_cluster(const std::vector<ImportedProperties>& files);

// Only what differs from the defaults.
std::string to_short_yaml(const document::Document& document);

}  // namespace ballast
