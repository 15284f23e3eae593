// Reads Strimzi's KafkaTopic and KafkaUser resources, and `provisioning.topics` of Bitnami's chart.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/declarations.hpp"

namespace ballast::cli {

struct ImportedDeclarations {
    document::Declarations declared;
    std::vector<std::string> left_out;
    std::vector<std::string> warnings;
};

// Whether the text is one of these files rather than a properties file.
bool has_importable_declarations(std::string_view text);

// Adds what the text declares. It may have several YAML documents, or a List as kubectl prints it.
// Errors: invalid, with `file` and the line.
Result<void> import_declarations(std::string_view text, const std::string& file,
                                 ImportedDeclarations& into);

}  // namespace ballast::cli
