#include "coordinator/plan/birth.hpp"

#include "common/base/text.hpp"

namespace ballast::coordinator {

Result<bool> judge_birth(const ClusterView& view, Role role) {
    std::vector<std::string> silent;
    for (const auto& node : view.nodes) {
        // A new quorum would have the old cluster's id, and brokers would delete what it lacks.
        const bool is_witness = role == Role::controller && node.role == Role::kafka &&
                                node.metadata_from != MetadataFrom::zookeeper;
        if (node.role != role && !is_witness) {
            continue;
        }
        if (node.born == true) {  // it does not forget that, however old its word is
            return false;
        }
        if (!node.born || !node.heard || view.now - *node.heard > view.fresh) {
            silent.push_back(node.name);
        }
    }
    if (silent.empty()) {
        return true;
    }
    return fail(ErrorKind::refused, "there is no response from " + join(silent, ", "),
                "BIRTH_UNKNOWN");
}

}  // namespace ballast::coordinator
