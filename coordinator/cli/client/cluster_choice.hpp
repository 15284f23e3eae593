#pragma once

#include <filesystem>
#include <functional>
#include <string>

#include "common/base/result.hpp"

namespace ballast::cli {

// Gets the reason before a request is served without the coordinator.
using OnActingDirectly = std::function<void(const Error& absence)>;

// The cluster that a command means; empty members were not given.
struct ClusterChoice {
    std::string name;
    std::filesystem::path dir;
    OnActingDirectly on_acting_directly = [](const Error&) {};
};

}  // namespace ballast::cli
