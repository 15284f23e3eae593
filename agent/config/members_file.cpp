#include "agent/config/members_file.hpp"

#include "agent/config/zookeeper_config.hpp"
#include "common/base/files.hpp"
#include "common/cluster/file_name.hpp"

namespace ballast::agent {

std::filesystem::path present_dynamic_file(const NodePaths& paths) {
    const auto zoo_cfg = read_file(paths.config / file_name::kZooCfg);
    const auto named = zoo_cfg ? current_dynamic_file(*zoo_cfg) : std::nullopt;
    std::error_code error;
    return named && std::filesystem::exists(*named, error) ? *named : std::filesystem::path();
}

bool is_left_out(const NodePaths& paths, int id) {
    const auto file = present_dynamic_file(paths);
    const auto members = file.empty() ? std::unexpected(Error{}) : read_file(file);
    return members && line_of_server(*members, id).empty();
}

}  // namespace ballast::agent
