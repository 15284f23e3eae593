#include "coordinator/model/catch_up.hpp"

#include <algorithm>

#include "coordinator/model/node_symptoms.hpp"

namespace ballast::coordinator {

void note_catch_up(std::vector<NodeView>& nodes, const PartitionTable& table, SteadyTime now) {
    std::vector<bool> is_behind(table.brokers().size());
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        const auto excused = partition.isr | partition.adding | partition.removing;
        for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
            if ((excused >> i & 1U) == 0) {
                is_behind[partition.replicas[i]] = true;
            }
        }
    }
    using enum NodeView::Sync;
    for (auto& node : nodes) {
        if (node.role != Role::kafka) {
            continue;
        }
        const auto broker = table.find_broker(node.id);
        const bool runs = node.state == node_state::kServing || node.state == node_state::kFrozen;
        if (!broker || !is_behind[*broker]) {
            node.sync = runs ? in_sync : catching_up;
            continue;
        }
        const bool is_pushed_out =
            node.sync == pushed_out || (node.sync == in_sync && has_sick_disk(node));
        node.sync = runs && is_pushed_out ? pushed_out : catching_up;
        node.caught_up = node.sync == catching_up ? std::optional(now) : std::nullopt;
    }
}

void note_fencing(std::vector<NodeView>& nodes, const KafkaView& kafka) {
    for (auto& node : nodes) {
        const bool is_fenced =
            node.leaders > 0 && kafka.controller &&
            std::ranges::count(kafka.brokers, node.id, &KafkaView::Broker::id) == 0;
        node.fenced_since = !is_fenced          ? std::nullopt
                            : node.fenced_since ? node.fenced_since
                                                : kafka.taken;
    }
}

}  // namespace ballast::coordinator
