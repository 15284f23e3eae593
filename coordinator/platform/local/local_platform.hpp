// A coordinator whose folder and nodes `ballast up` made on this machine.
#pragma once

#include <filesystem>
#include <memory>

#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {

// Its journal is in `folder`.
std::unique_ptr<Platform> make_local_platform(std::filesystem::path folder,
                                              std::unique_ptr<NodePlatform> nodes);

}  // namespace ballast::coordinator
