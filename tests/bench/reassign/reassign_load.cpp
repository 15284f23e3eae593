// Plans how replicas of a synthetic cluster move, and tells what that took. Arguments: brokers
// before, brokers after, partitions, sizes (uniform | pareto | exponential), racks (brokers of the
// last one count once in so many; 1: even). Prints one line of JSON.
#include <fmt/format.h>
#include <sys/resource.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdlib>
#include <random>
#include <string>

#include "coordinator/plan/placement/reassignment.hpp"

namespace ballast::coordinator {
namespace {

constexpr int kReplicas = 3;
constexpr int kRacks = 3;
constexpr double kMeanSize = 1 << 30U;

struct Shape {
    int before;
    int after;
    int partitions;
    std::string sizes;
    int uneven;
};

using Random = std::mt19937_64;

std::int64_t size_of(const std::string& kind, Random& random) {
    const double some = std::uniform_real_distribution<double>(1e-9, 1)(random);
    const double size = kind == "pareto"        ? 0.2 * std::pow(some, -0.8)
                        : kind == "exponential" ? -std::log(some)
                                                : 2 * some;
    return static_cast<std::int64_t>(std::min(size, 1000.0) * kMeanSize);
}

// The last rack has fewer.
int rack_of(int broker, int uneven) {
    const int rack = broker % kRacks;
    return rack == kRacks - 1 && broker / kRacks % uneven != 0 ? broker / kRacks % 2 : rack;
}

// As new topics are placed: racks in turn, and each rack's brokers in turn.
PartitionTable table_of(const Shape& shape, Random& random) {
    std::vector<std::vector<std::int32_t>> racks(kRacks);
    PartitionTableBuilder table;
    for (int broker = 0; broker < std::max(shape.before, shape.after); ++broker) {
        table.add_broker(broker);
        if (broker < shape.before) {
            racks[static_cast<std::size_t>(rack_of(broker, shape.uneven))].push_back(broker);
        }
    }
    constexpr int kPerTopic = 100;
    for (int at = 0; at < shape.partitions; ++at) {
        if (at % kPerTopic == 0) {
            table.begin_topic(fmt::format("t{}", at / kPerTopic), false, std::nullopt);
        }
        PartitionTable::NewPartition partition{.partition = at % kPerTopic};
        for (int i = 0; i < kReplicas; ++i) {
            const auto& rack = racks[static_cast<std::size_t>((at + i) % kRacks)];
            partition.replicas.push_back(
                rack[std::uniform_int_distribution<std::size_t>(0, rack.size() - 1)(random)]);
        }
        partition.isr = partition.replicas;
        partition.leader = partition.replicas.front();
        if (!table.add_partition(partition)) {
            std::abort();
        }
    }
    return std::move(table).build();
}

// A fresh assignment, whatever was there: as `kafka-reassign-partitions --generate` places topics,
// over the brokers with their racks in turn, from a random one on (kafka.admin.AdminUtils).
class FreshAssignment {
  public:
    FreshAssignment(const Shape& shape, Random& random) : shape_(shape), random_(random) {
        std::vector<std::vector<int>> racks(kRacks);
        for (int broker = 0; broker < shape.after; ++broker) {
            racks[static_cast<std::size_t>(rack_of(broker, shape.uneven))].push_back(broker);
        }
        for (std::size_t i = 0; brokers_.size() < static_cast<std::size_t>(shape.after); ++i) {
            for (const auto& rack : racks) {
                if (i < rack.size()) {
                    brokers_.push_back(rack[i]);
                }
            }
        }
    }

    void begin_topic() {
        const auto most = static_cast<int>(brokers_.size()) - 1;
        start_ = std::uniform_int_distribution<int>(0, most)(random_);
        shift_ = std::uniform_int_distribution<int>(0, most)(random_);
    }

    std::vector<int> replicas(int partition) {
        const int size = static_cast<int>(brokers_.size());
        const int first = (partition + start_) % size;
        const int shift = (shift_ + partition / size) * kRacks;
        std::vector<int> chosen{brokers_[static_cast<std::size_t>(first)]};
        for (int k = 0; chosen.size() < kReplicas; ++k) {
            const int next = (first + 1 + (shift + k) % (size - 1)) % size;
            const int broker = brokers_[static_cast<std::size_t>(next)];
            const bool is_new_rack = std::ranges::none_of(chosen, [&](int other) {
                return rack_of(other, shape_.uneven) == rack_of(broker, shape_.uneven);
            });
            if (is_new_rack) {
                chosen.push_back(broker);
            }
        }
        return chosen;
    }

  private:
    const Shape& shape_;
    Random& random_;
    std::vector<int> brokers_;
    int start_ = 0;
    int shift_ = 0;
};

std::int64_t fresh_bytes(const Shape& shape, const PartitionTable& table,
                         const std::vector<std::int64_t>& sizes, Random& random) {
    FreshAssignment fresh(shape, random);
    std::int64_t bytes = 0;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        if (partition.partition == 0) {
            fresh.begin_topic();
        }
        for (const int id : fresh.replicas(partition.partition)) {
            const bool is_there = std::ranges::any_of(partition.replicas, [&](BrokerIndex broker) {
                return table.brokers()[broker] == id;
            });
            bytes += is_there ? 0 : sizes[place];
        }
    }
    return bytes;
}

int run(const Shape& shape) {
    Random random(20261222);
    const auto table = table_of(shape, random);
    std::vector<std::int64_t> sizes(table.partitions());
    std::ranges::generate(sizes, [&] { return size_of(shape.sizes, random); });
    std::vector<BrokerSpace> brokers;
    for (const auto id : table.brokers()) {
        brokers.push_back({.rack = static_cast<std::uint16_t>(rack_of(id, shape.uneven)),
                           .takes = id < shape.after});
    }
    const auto begun = std::chrono::steady_clock::now();
    const auto plan =
        plan_reassignment({.table = table, .sizes = sizes, .brokers = std::move(brokers)});
    const std::chrono::duration<double> seconds = std::chrono::steady_clock::now() - begun;
    struct rusage usage{};
    ::getrusage(RUSAGE_SELF, &usage);
    fmt::print(
        "{{\"seconds\": {:.3f}, \"peak_mib\": {}, \"moves\": {}, \"bytes\": {}, \"bound\": {}, "
        "\"fresh\": {}, \"least\": {:.3f}, \"most\": {:.3f}, \"stuck\": {}}}\n",
        seconds.count(), usage.ru_maxrss / 1024, plan.moves.size(), plan.bytes, plan.bound,
        fresh_bytes(shape, table, sizes, random), plan.after.least, plan.after.most,
        plan.stuck.size());
    return 0;
}

}  // namespace
}  // namespace ballast::coordinator

int main(int argc, char** argv) {
    if (argc != 6) {
        fmt::print(stderr, "usage: reassign_load BEFORE AFTER PARTITIONS SIZES UNEVEN\n");
        return 2;
    }
    return ballast::coordinator::run({.before = std::atoi(argv[1]),
                                      .after = std::atoi(argv[2]),
                                      .partitions = std::atoi(argv[3]),
                                      .sizes = argv[4],
                                      .uneven = std::atoi(argv[5])});
}
