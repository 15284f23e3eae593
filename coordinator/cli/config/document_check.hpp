// A document that a person hands in, judged beside what its cluster has by now.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"

namespace ballast::cli {

struct CheckedDocument {
    std::string file;                            // for messages
    std::optional<document::Document> document;  // as far as it can be read
    std::optional<document::Document> accepted;  // what the cluster has
    std::vector<document::Problem> problems;
    std::vector<document::Problem> warnings;
    std::vector<document::Problem> refused_declarations;  // They keep no cluster from starting.
};

// Errors: not_found, io.
Result<CheckedDocument> check_document(const std::filesystem::path& file);

// The same for the files that its `metrics:` names, looked at by ballast-agent.
Result<void> check_metrics_files(CheckedDocument& checked);

}  // namespace ballast::cli
