// Questions about the symptoms that a node's agent has reported. Pure.
#pragma once

#include <algorithm>
#include <string_view>

#include "common/agent_api/symptoms.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

inline const agent_api::Symptom* find_symptom(const NodeView& node, std::string_view code) {
    if (!node.symptoms) {
        return nullptr;
    }
    const auto found = std::ranges::find(node.symptoms->found, code, &agent_api::Symptom::code);
    return found == node.symptoms->found.end() ? nullptr : &*found;
}

// Such a broker may still answer, but with metadata that it can no longer update. So other brokers
// are asked first, even before the disk counts as hung.
inline bool waits_for_disk(const NodeView& node) {
    return node.symptoms && std::ranges::any_of(node.symptoms->disks, [](const auto& disk) {
               return disk.waiting >= std::chrono::seconds{5};
           });
}

inline constexpr std::chrono::milliseconds kSlowSync{500};

// Whether a test write has not returned for a while, or all recent ones were slow.
inline bool has_sick_disk(const NodeView& node) {
    return waits_for_disk(node) ||
           (node.symptoms && std::ranges::any_of(node.symptoms->disks, [](const auto& disk) {
                return disk.shortest >= kSlowSync;
            }));
}

}  // namespace ballast::coordinator
