// The cluster's document as a person hands it in.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/document/document.hpp"

namespace ballast {

// A document that is wrong is a "no" and not a wrong command line.
constexpr const char* kInvalidDocument = "INVALID_DOCUMENT";

struct DocumentFile {
    std::string path;  // for messages
    std::string text;
    std::string cluster;  // its `name`; empty where it gives none
};

// "-" is standard input. Errors: not_found, io.
Result<std::string> read_input(const std::filesystem::path& file);
std::string shown_name(const std::filesystem::path& file);

// Empty where the text gives none, or is no YAML.
std::string cluster_named_in(const std::string& text);

// The name without the rest, since what the cluster has by now decides on how the rest is read.
// Errors: as read_input(); those of read_document() where the text is no YAML.
Result<DocumentFile> open_document(const std::filesystem::path& file);

// Its name is empty where the file gives none. Errors: invalid with code INVALID_DOCUMENT (all
// problems, one a line).
Result<document::Reading> read_document(const DocumentFile& file,
                                        const document::Document* accepted,
                                        std::string_view new_version = {},
                                        document::Reach reach = document::Reach::unknown);

// What the cluster of this name has by now; empty where there is none, or none to be read.
std::optional<document::Document> accepted_document(const std::string& cluster);

}  // namespace ballast
