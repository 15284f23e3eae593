#include "coordinator/plan/placement/rack_rule.hpp"

#include <algorithm>

namespace ballast::coordinator {

namespace {

struct Vessel {
    double size = 0;
    double limit = 0;
};

// Divides the amount by size. What exceeds a vessel's limit goes to the others.
std::vector<double> fill_vessels(const std::vector<Vessel>& vessels, double amount) {
    std::vector<std::size_t> order;
    double sizes = 0;
    for (std::size_t i = 0; i < vessels.size(); ++i) {
        if (vessels[i].size > 0) {
            order.push_back(i);
            sizes += vessels[i].size;
        }
    }
    std::ranges::sort(order, {}, [&](std::size_t i) { return vessels[i].limit / vessels[i].size; });
    std::vector<double> parts(vessels.size());
    for (const auto i : order) {
        parts[i] = amount / sizes * vessels[i].size;
        if (parts[i] > vessels[i].limit) {
            parts[i] = vessels[i].limit;
            amount -= parts[i];
            sizes -= vessels[i].size;
        }
    }
    return parts;
}

}  // namespace

RackRule::RackRule(std::span<const BrokerSpace> brokers) : brokers_(brokers) {
    for (const auto& broker : brokers) {
        if (broker.rack >= racks_.size()) {
            racks_.resize(broker.rack + 1U);
        }
        racks_[broker.rack] += broker.takes ? 1 : 0;
    }
    for (std::size_t replicas = 1; replicas < most_.size(); ++replicas) {
        for (std::uint8_t most = 1; most <= replicas && most_[replicas] == 0; ++most) {
            std::size_t places = 0;
            for (const auto size : racks_) {
                places += std::min<std::size_t>(size, most);
            }
            if (places >= replicas) {
                most_[replicas] = most;
            }
        }
    }
}

std::vector<double> RackRule::shares(const Weights& weights) const {
    double all = 0;
    double one_copy = 0;  // A broker holds at most one replica of each partition.
    std::vector<Vessel> racks(racks_.size());
    for (std::size_t replicas = 1; replicas < weights.size(); ++replicas) {
        all += weights[replicas] * static_cast<double>(replicas);
        one_copy += weights[replicas];
        for (std::size_t rack = 0; rack < racks_.size(); ++rack) {
            racks[rack].limit +=
                weights[replicas] * std::min<double>(racks_[rack], most_[replicas]);
        }
    }
    std::vector<std::vector<Vessel>> members(racks.size());
    for (const auto& broker : brokers_) {
        const double size = broker.takes ? broker.size : 0;
        racks[broker.rack].size += size;
        members[broker.rack].push_back({.size = size, .limit = one_copy});
    }
    std::vector<std::vector<double>> parts;
    for (const double of_rack : fill_vessels(racks, all)) {
        parts.push_back(fill_vessels(members[parts.size()], of_rack));
    }
    std::vector<std::size_t> next(racks.size());
    std::vector<double> out;
    for (const auto& broker : brokers_) {
        out.push_back(parts[broker.rack][next[broker.rack]++]);
    }
    return out;
}

}  // namespace ballast::coordinator
