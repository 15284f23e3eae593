// The parts of a cluster that run another configuration than the cluster's.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::coordinator {

struct StrayNode {
    std::string name;
    std::string revision;  // This entry is valid only while the node reports that revision.
    // What the node runs, with the cluster's current members. It is null for a broker that has
    // joined without replicas and with a revision of which there is no record.
    std::shared_ptr<const document::Document> runs = {};
    std::vector<std::string> keys = {};  // The keys that differ and affect this node.
};

struct Strays {
    std::vector<StrayNode> nodes = {};
    // Cluster-wide dynamic settings that Ballast has set and that the cluster configuration does
    // not have, by their names in Kafka.
    std::map<std::string, std::string> settings = {};
    bool has_operation = false;             // Differences are expected while one is active.
    std::vector<std::string> unknown = {};  // Other nodes whose configuration cannot be read.
};

}  // namespace ballast::coordinator
