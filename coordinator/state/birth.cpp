#include "coordinator/state/birth.hpp"

#include <algorithm>
#include <array>

#include "common/base/collect.hpp"
#include "common/base/files.hpp"
#include "coordinator/model/bootstrap_rule.hpp"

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
    const auto witnesses = to_vector(nodes, [&](const NodeIdentity& node) {
        return coordinator::QuorumWitness{
            .name = node.name,
            .role = node.role,
            .has_served = !node.birth || (node.role == Role::zookeeper &&
                                          has_transactions(folder.node(node.name).volume() /
                                                           "data" / "version-2"))};
    });
    return std::ranges::any_of(std::array{Role::zookeeper, Role::controller}, [&](Role role) {
        return !coordinator::may_bootstrap(role, witnesses).value_or(false);
    });
}

// Two writers with one temporary file would rename each other's, even if it is half written.
Result<void> end_birth_of(const ClusterFolder& folder, NodeIdentity node) {
    node.birth = false;
    const auto file = folder.node(node.name).identity();
    const auto own = file.parent_path() / ".node.json.born";
    TRY_VOID(write_file_durably(own, to_json(node), kPrivateFile));
    return rename_durably(own, file);
}

}  // namespace ballast
