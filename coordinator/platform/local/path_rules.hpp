// Paths of a cluster's files go into lists, properties and options of Kafka, ZooKeeper and the JVM,
// and not everything can be escaped there. Pure.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace ballast {

// What these programs would not take as it stands, with the reason; empty: nothing.
std::string path_problem(const std::filesystem::path& path);

// The log directories that a broker makes of this one in log.dirs: itself, or its parts where it
// has commas. Relative ones lie where its JVM runs.
std::vector<std::filesystem::path> as_broker_reads(const std::filesystem::path& directory,
                                                   const std::filesystem::path& runs_in);

}  // namespace ballast
