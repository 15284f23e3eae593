// Compares the replica orders and leaders in Kafka with what the drains ask for. Pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>
#include "coordinator/operations/drains/original_orders.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator {

// What one partition needs. If the move's two orders are equal, it needs only an election.
struct DrainCorrection {
    std::size_t place = 0;
    PartitionMove move;
    bool elects = false;
};

struct DrainSurvey {
    struct Remains {
        NamedPartitions pending;                       // These have a correction, or get one soon.
        std::map<std::string, NamedPartitions> stuck;  // Its brokers lead these, for these reasons.
        std::set<std::size_t> needed;  // the indexes of the original orders that it must keep
        bool lacks_room = false;
    };
    std::map<const Drain*, Remains> drains;
    std::vector<DrainCorrection> corrections;
};

// It records the original order of each partition that has to be reordered. The view must have all
// facts.
DrainSurvey survey_drains(const ClusterView& view, const OperationBook& book,
                          const std::vector<Drain>& drains, OriginalOrders& orders);

}  // namespace ballast::coordinator
