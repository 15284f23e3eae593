#include "coordinator/state/birth.hpp"

#include <algorithm>

namespace ballast {
namespace {

// ZooKeeper makes a log file with its first transaction; one of 0 bytes holds none.
bool has_transactions(const std::filesystem::path& version_2) {
    std::error_code error;
    std::filesystem::directory_iterator entry(version_2, error);
    if (error) {
        return error != std::errc::no_such_file_or_directory;
    }
    for (; entry != std::filesystem::directory_iterator(); entry.increment(error)) {
        std::error_code unseen;
        if (entry->path().filename().string().starts_with("log.") &&
            entry->file_size(unseen) != 0) {
            return true;
        }
    }
    return static_cast<bool>(error);
}

}  // namespace

bool is_birth_over(const ClusterFolder& folder, const std::vector<NodeIdentity>& nodes) {
    return std::ranges::any_of(nodes, [&](const NodeIdentity& node) {
        return !node.birth ||
               (node.role == Role::zookeeper &&
                has_transactions(folder.node(node.name).volume() / "data" / "version-2"));
    });
}

}  // namespace ballast
