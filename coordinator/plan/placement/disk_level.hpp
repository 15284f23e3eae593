// Which replicas of one broker go to others of its directories, until these are equally full. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/describe_log_dirs.hpp"
#include "coordinator/plan/placement/partition_move.hpp"

namespace ballast::coordinator {

// The largest first. None where directories carry equal parts, within 5 %, or no move brings them
// nearer; a tenth of each volume stays free. All of the directory `leave` that finds room goes to
// the others; empty: of none. Replicas of the topics in `exclude` stay.
std::vector<DiskMove> level_disks(const kafka::LogDirs& disks, std::string_view leave = {},
                                  const std::vector<std::string>& exclude = {});

// By its path, or the last part of that. Null: there is none.
const kafka::LogDir* find_directory(const kafka::LogDirs& disks, std::string_view name);

// Some are still on their way.
bool is_copying(const kafka::LogDirs& disks);

}  // namespace ballast::coordinator
