// Consumer lag in the Prometheus text format, with kafka_exporter's names where it has one. Pure.
#pragma once

#include <string>
#include <vector>
#include "coordinator/usage/lag_tracker.hpp"

namespace ballast::coordinator {

struct LagSeriesLimits {
    std::size_t topics = 10'000;      // pairs of a group and a topic
    std::size_t partitions = 10'000;  // pairs of a group and a partition
};

// `lags` belongs to `groups`. The groups that are furthest behind get the limited series first, and
// a group gets all of a kind or none, so that its sums are right.
std::string lag_metrics(const std::vector<Group>& groups, const std::vector<GroupLag>& lags,
                        LagSeriesLimits limits = {});

}  // namespace ballast::coordinator
