// Reads Strimzi's KafkaTopic and KafkaUser resources, and `provisioning.topics` of Bitnami's chart.
#pragma once

#include <json/value.h>

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/declarations.hpp"

namespace ballast {

struct ImportedDeclarations {
    document::Declarations declared;
    std::vector<std::string> left_out;
    std::vector<std::string> warnings;
    std::string chosen_cluster = {};  // If it is set, only this Strimzi cluster is imported.
    // Each is NAME, or NAMESPACE/NAME if its resources have a namespace.
    std::set<std::string> clusters = {};
    std::set<std::string> other_clusters = {};  // These were not chosen.
    bool wants_values = false;      // Kafka and KafkaNodePool resources are converted too.
    Json::Value values = {};        // for the Helm chart
    bool lacks_authorizer = false;  // A converted Kafka resource has none.
};

// Whether the text is one of these files rather than a properties file.
bool has_importable_declarations(std::string_view text);

// Adds what the text declares. It may have several YAML documents, or a List as kubectl prints it.
// Errors: invalid, with `file` and the line.
Result<void> import_declarations(std::string_view text, const std::string& file,
                                 ImportedDeclarations& into);

// Call it after the last file. Errors: invalid, if the resources belong to several Strimzi
// clusters, or none belongs to the chosen one.
Result<void> check_one_cluster(const ImportedDeclarations& imported);

}  // namespace ballast
