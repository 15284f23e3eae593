#pragma once

#include <filesystem>
#include <string>

namespace ballast::cli {

// The cluster that a command means; empty members were not given.
struct ClusterChoice {
    std::string name;
    std::filesystem::path dir;
};

}  // namespace ballast::cli
