// What Kafka does with the reassignment of one partition. The simulation and the unit tests use
// this model, and tests/integration/reassignments compares it with real brokers.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <vector>

namespace ballast::sim {

enum class Quorum : std::uint8_t { zookeeper, kraft };

struct KafkaReassignment {
    using Ids = std::vector<std::int32_t>;

    Ids replicas;
    std::set<std::int32_t> isr;
    Ids adding = {};
    Ids removing = {};

    bool is_running() const { return !adding.empty() || !removing.empty(); }

    // ZooKeeper's controller starts from the replicas before a running reassignment. KRaft starts
    // from all present ones and keeps a list that would be empty, so the old replica list,
    // submitted over a running reassignment, both adds and removes the new replicas for ever.
    void submit(Quorum quorum, const Ids& to) {
        const bool replaces = quorum == Quorum::zookeeper;
        const auto from = replaces ? without(replicas, adding) : replicas;
        const auto come = without(to, from);
        const auto go = without(from, to);
        adding = replaces || !come.empty() ? come : adding;
        removing = replaces || !go.empty() ? go : removing;
        auto all = to;
        all.insert(all.end(), go.begin(), go.end());
        assign(all);
        complete(quorum);
    }

    // A null replica list. False: Kafka refuses. The replicas keep the order of the target.
    bool cancel(Quorum quorum) {
        const auto origin = without(replicas, adding);
        if (!is_running() || (quorum == Quorum::kraft && in_sync(origin) == 0)) {
            return false;
        }
        end_with(origin);
        return true;
    }

    // Ends it if the ISR allows that.
    void complete(Quorum quorum) {
        const auto target = without(replicas, removing);
        const bool needs_all = quorum == Quorum::zookeeper || adding.size() < removing.size();
        if (in_sync(target) > 0 && in_sync(without(adding, removing)) == adding.size() &&
            (!needs_all || in_sync(target) == target.size())) {
            end_with(target);
        }
    }

  private:
    static Ids without(Ids ids, const Ids& others) {
        std::erase_if(ids, [&](auto id) { return std::ranges::count(others, id) > 0; });
        return ids;
    }
    std::size_t in_sync(const Ids& ids) const {
        return static_cast<std::size_t>(
            std::ranges::count_if(ids, [this](auto id) { return isr.contains(id); }));
    }
    void assign(const Ids& ids) {
        replicas = ids;
        std::erase_if(isr, [&](auto id) { return std::ranges::count(ids, id) == 0; });
    }
    void end_with(const Ids& ids) {
        assign(ids);
        adding.clear();
        removing.clear();
    }
};

}  // namespace ballast::sim
