#include "coordinator/plan/health/evenness.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <string>

#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kWorthTelling = 10;  // replicas of a broker, on average
constexpr std::uint16_t kNoRack = 0;

// By BrokerIndex, from 1 on; kNoRack where a broker is not registered, or has none.
std::vector<std::uint16_t> racks_of(const KafkaView& kafka, std::size_t& count) {
    std::map<std::string, std::uint16_t> racks;
    std::vector<std::uint16_t> out(kafka.partitions.brokers().size());
    for (const auto& broker : kafka.brokers) {
        if (const auto at = kafka.partitions.find_broker(broker.id); at && !broker.rack.empty()) {
            out[*at] = racks.try_emplace(broker.rack, racks.size() + 1).first->second;
        }
    }
    count = racks.size();
    return out;
}

bool has_reassignment(const PartitionTable& table) {
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        if (const auto partition = table.at(place); (partition.adding | partition.removing) != 0) {
            return true;
        }
    }
    return false;
}

// By broker ID: the size of its disks relative to the average, for those that are smaller.
std::map<std::int32_t, double> small_brokers(const ClusterView& view) {
    const auto brokers = nodes_of(view, Role::kafka);
    double mean = 0;
    for (const auto* const broker : brokers) {
        mean += static_cast<double>(broker->capacity_bytes) / static_cast<double>(brokers.size());
    }
    std::map<std::int32_t, double> small;
    for (const auto* const broker : brokers) {
        if (const auto size = static_cast<double>(broker->capacity_bytes);
            size > 0 && size < mean) {
            small[broker->id] = size / mean;
        }
    }
    return small;
}

Finding finding(const char* code, std::string message) {
    return {.code = code,
            .severity = Severity::info,
            .message = std::move(message),
            .next_step = "run `ballast rebalance --dry-run` to see a plan that fixes this"};
}

}  // namespace

std::vector<Finding> find_unevenness(const ClusterView& view) {
    std::vector<Finding> found;
    const auto& table = view.kafka.partitions;
    if (!has_fresh_metadata(view) || view.kafka.brokers.empty()) {
        return found;
    }
    std::size_t racks = 0;
    const auto rack_of = racks_of(view.kafka, racks);
    std::vector<std::size_t> has(table.brokers().size());
    std::size_t all = 0;
    NamedPartitions together;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        if (table.at(place).is_canary) {
            continue;
        }
        const auto replicas = table.replicas(place);
        std::array<std::uint16_t, kMaxReplicas> used{};
        std::size_t places = 0;
        bool is_known = true;
        for (const auto broker : replicas) {
            ++has[broker];
            ++all;
            const auto rack = rack_of[broker];
            is_known = is_known && rack != kNoRack;
            const auto end = used.begin() + static_cast<std::ptrdiff_t>(places);
            if (std::find(used.begin(), end, rack) == end) {
                used.at(places++) = rack;
            }
        }
        if (is_known && places < std::min(racks, replicas.size())) {
            together.add(table.name(place));
        }
    }
    std::vector<std::string> short_of;
    const auto small = small_brokers(view);
    auto brokers = view.kafka.brokers.size();
    for (std::size_t i = 0; i < has.size(); ++i) {  // Brokers that are down keep their replicas.
        brokers += has[i] > 0 && !is_registered(view.kafka, table.brokers()[i]) ? 1U : 0U;
    }
    const auto mean = all / brokers;
    for (const auto& broker : view.kafka.brokers) {
        const auto at = table.find_broker(broker.id);
        const auto count = at ? has[*at] : 0;
        const double size = small.contains(broker.id) ? small.at(broker.id) : 1;
        const auto share = static_cast<std::size_t>(std::round(static_cast<double>(mean) * size));
        if (mean >= kWorthTelling && count < share / 2) {
            short_of.push_back(fmt::format("kafka-{} has {}", broker.id, count));
        }
    }
    if (!short_of.empty()) {
        found.push_back(
            finding("BROKERS_UNEVEN", fmt::format("brokers have {} replicas on average, but {}",
                                                  mean, fmt::join(short_of, ", "))));
    }
    if (together.count > 0) {
        found.push_back(
            finding("RACKS_UNUSED",
                    fmt::format("the replicas of {} are not spread across all available racks",
                                words(together))));
        found.back().partitions = std::move(together);
    }
    if (!found.empty() && has_reassignment(table)) {
        for (auto& one : found) {
            one.next_step =
                "wait for the reassignment in progress to finish; `ballast operations list` shows "
                "whether Ballast is running it";
        }
    }
    return found;
}

}  // namespace ballast::coordinator
