// The log directories that a node has been started with, recorded on its volume in
// state/log_dirs.json. The record tells a newly added directory from a lost one. Blocks on the
// disk.
#pragma once

#include <filesystem>
#include <vector>

#include "agent/recovery/start_facts.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// Call before `next` replaces the accepted document. On a volume without a record the accepted
// document stands in for it, so its directories are written down first.
// Errors: those of check_no_data_dropped(), io.
Result<void> prepare_log_dir_change(const NodeFolder& folders, const document::Document& next);

// Errors: refused with code LOG_DIR_DROPPED if the document leaves out a recorded directory that
// holds partitions or the metadata log.
Result<void> check_no_data_dropped(const NodeFolder& folders, const document::Document& document);

// Marks the directories that the document adds as new, and appends the recorded ones that it leaves
// out and that are gone, since they may have held partitions.
void compare_with_record(const NodeFolder& folders, const document::Document& document,
                         std::vector<DirFacts>& dirs);

// Which of the node's log directories is metadata.log.dir: the one that holds the metadata log,
// else the one that held it at the last start, else the first.
std::filesystem::path metadata_log_dir(const NodeFolder& folders,
                                       const std::vector<std::filesystem::path>& dirs);

// As recorded for the last start; empty if there is no record.
std::filesystem::path recorded_metadata_dir(const NodeFolder& folders);

// Call before each start of the JVM, once the directories are created. Errors: io.
Result<void> record_log_dirs(const NodeFolder& folders, const document::Document& document,
                             const std::filesystem::path& metadata_dir);

}  // namespace ballast::agent
