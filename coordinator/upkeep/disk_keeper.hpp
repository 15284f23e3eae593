// Reports when the disk of the coordinator's directory cannot take its journal and its state.
#pragma once

#include <sys/statvfs.h>

#include <boost/asio/awaitable.hpp>
#include <filesystem>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

// Pure.
std::vector<Notice> own_disk_notices(const std::filesystem::path& folder,
                                     const struct statvfs& disk);

// Runs for as long as the event loop.
boost::asio::awaitable<void> watch_own_disk(UpkeepParts parts, std::filesystem::path folder);

}  // namespace ballast::coordinator
