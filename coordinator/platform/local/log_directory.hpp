// A broker's log directory that lies outside of the cluster's folder, as it is on the disk.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>
#include "common/cluster/node_folder.hpp"
#include "common/document/document.hpp"

namespace ballast {

struct LogDirectory {
    std::filesystem::path path;
    // Of meta.properties, which a broker writes when it first serves: empty without that file, an
    // empty text where it names none.
    std::optional<std::string> cluster_id;
    // What a broker takes for partitions, whoever made it.
    std::vector<std::filesystem::path> partitions;
    // Made by Kafka, meta.properties last: while anything is left, it says whose that is.
    std::vector<std::filesystem::path> made_by_kafka;
    std::vector<std::filesystem::path> others;
    // Folders of `others` over which a broker ends at its start: lost+found.
    std::vector<std::filesystem::path> foreign{};

    bool holds_data() const { return cluster_id || !partitions.empty(); }
};

// Nothing is followed: a link is one of `others`. A folder that is missing holds nothing.
LogDirectory look_at_log_directory(const std::filesystem::path& path);

// Of a broker, as they are on its disks; without Ballast's own topic.
std::vector<std::string> partitions_on(const NodeFolder& node, const document::Document& document);

}  // namespace ballast
