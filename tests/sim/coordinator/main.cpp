// roll_simulation: see tests/sim/README.md.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <set>

#include "tests/sim/coordinator/cluster_model.hpp"
#include "tests/sim/coordinator/invariants.hpp"
#include "tests/sim/coordinator/simulation.hpp"
#include "tests/sim/shrink.hpp"

namespace ballast::sim::rolls {
namespace {

constexpr std::uint64_t kMostForPlant = 1000;

struct Options {
    std::uint64_t seed = 0;
    std::uint64_t from = 1;
    std::uint64_t histories = 500;
    std::size_t plant = 0;
    bool planted = false;
    bool each_crash = false;
    bool cancels = false;
    bool traced = false;
};

double seconds_since(std::chrono::steady_clock::time_point start) {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

History smallest(History history, Plant plant, const std::string& invariant) {
    history.faults = shrink(history.faults, [&](const auto& faults) {
        auto candidate = history;
        candidate.faults = faults;
        const auto found = run_history(candidate, plant);
        return found && found->invariant == invariant;
    });
    return history;
}

History planted_history(std::uint64_t seed, const PlantRow& row) {
    auto history = make_history(seed, row.faults);
    if (row.plant != Plant::none) {
        history.kind = row.kind;
    }
    if (row.invariant == "cancel_ends") {
        history.faults.clear();
    }
    return history;
}

int run_one(std::uint64_t seed, const PlantRow& row, bool traced) {
    auto history = planted_history(seed, row);
    auto found = run_history(history, row.plant);
    if (found) {
        history = smallest(std::move(history), row.plant, found->invariant);
    }
    found = run_history(history, row.plant, traced);
    fmt::print("seed {}, {} of {} brokers: {}\n", seed, to_string(history.kind), history.brokers,
               found ? fmt::format("{}: {} (at {:.3f} s)", found->invariant, found->detail,
                                   static_cast<double>(found->at) / 1000)
                     : "all invariants hold");
    for (const auto& fault : history.faults) {
        fmt::print("  {}\n", to_string(fault));
    }
    return found ? 1 : 0;
}

int run_many(const Options& options) {
    const auto start = std::chrono::steady_clock::now();
    for (auto seed = options.from; seed < options.from + options.histories; ++seed) {
        if (run_history(make_history(seed))) {
            fmt::print("replay: roll_simulation --seed {} --trace\n", seed);
            return run_one(seed, {}, false);
        }
    }
    fmt::print("{} histories, seeds {} to {}: all invariants hold ({:.1f} s)\n", options.histories,
               options.from, options.from + options.histories - 1, seconds_since(start));
    return 0;
}

// Each invariant has found a bug, and each fault was needed for one: else they are for nothing.
bool all_are_of_use(const std::set<std::string, std::less<>>& invariants) {
    bool all = true;
    for (const auto name : kInvariants) {
        if (!invariants.contains(name)) {
            fmt::print("no planted bug is found by {}\n", name);
            all = false;
        }
    }
    for (std::size_t kind = 0; kind < kFaultNames.size(); ++kind) {
        if (std::ranges::none_of(kPlants, [kind](const auto& row) {
                return std::ranges::find(row.faults, static_cast<FaultKind>(kind)) !=
                       row.faults.end();
            })) {
            fmt::print("no planted bug needs the fault '{}'\n", kFaultNames.at(kind));
            all = false;
        }
    }
    return all;
}

int run_plants(std::uint64_t from) {
    int unfound = 0;
    std::set<std::string, std::less<>> invariants;
    for (const auto& row : kPlants) {
        const auto start = std::chrono::steady_clock::now();
        std::optional<Violation> found;
        std::uint64_t tried = 0;
        while (!found && tried < kMostForPlant) {
            found = run_history(planted_history(from + tried++, row), row.plant);
            if (found && !row.invariant.empty() && found->invariant != row.invariant) {
                found.reset();
            }
        }
        if (found) {
            invariants.insert(found->invariant);
        } else {
            ++unfound;
        }
        fmt::print("{:<9} {:>5} histories {:>5.1f} s  {:<18} {}\n", found ? "found" : "NOT FOUND",
                   tried, seconds_since(start), found ? found->invariant : "", row.name);
        std::fflush(stdout);
    }
    return all_are_of_use(invariants) && unfound == 0 ? 0 : 1;
}

// An operation in which nothing else goes wrong, once for each write of the coordinator and of each
// agent.
int run_each_crash(std::uint64_t seed, coordinator::OperationKind kind) {
    auto history = make_history(seed);
    history.faults.clear();
    history.kind = kind;
    const auto nodes = static_cast<std::size_t>(history.brokers + ClusterModel::kServers);
    std::size_t crashes = 0;
    for (std::size_t who = 0; who <= nodes; ++who) {
        for (const bool written : {false, true}) {
            for (int write = 1;; ++write) {
                history.crash = {.node = who == nodes ? std::nullopt : std::optional(who),
                                 .write = write,
                                 .written = written};
                const auto [crashed, violation] = run_crash(history);
                if (!crashed) {
                    if (write == 1) {
                        fmt::print("seed {}, {}: there is no write for {}\n", seed, to_string(kind),
                                   to_string(history.crash));
                        return 1;
                    }
                    break;
                }
                ++crashes;
                if (violation) {
                    fmt::print("seed {}, {}, {}: {}: {}\n", seed, to_string(kind),
                               to_string(history.crash), violation->invariant, violation->detail);
                    return 1;
                }
            }
        }
    }
    fmt::print("{} crashes, one at each write of {} with {} nodes: all invariants hold\n", crashes,
               to_string(kind), nodes);
    return 0;
}

int run_all_crashes(std::uint64_t seed) {
    using enum coordinator::OperationKind;
    for (const auto kind : {roll, apply, settings, rebalance}) {
        if (const int failed = run_each_crash(seed, kind); failed != 0) {
            return failed;
        }
    }
    return 0;
}

// Each kind of operation is cancelled at several moments, with each node dead for good.
int run_cancels(std::uint64_t from) {
    using enum coordinator::OperationKind;
    constexpr std::array<Milliseconds, 4> kMoments{1500, 9000, 30'000, 55'000};
    std::size_t count = 0;
    // The seed chooses the quorum, so the second rebalance meets the other one at each moment.
    for (const auto kind : {roll, apply, settings, agent_upgrade, rebalance, rebalance}) {
        for (std::size_t node = 0; node < ClusterModel::kServers + 4; ++node) {
            for (const auto at : kMoments) {
                History history{
                    .seed = from + count++, .kind = kind, .crash = {}, .brokers = 4, .faults = {}};
                Random random(history.seed);
                history.cancel = {
                    .at = at,
                    .dead_node = node,
                    .dies_at = std::max<Milliseconds>(0, at + random.between(0, 25'000) - 20'000),
                    .agent_survives = random.chance(50),
                    .coordinator_restarts = random.chance(50)};
                if (const auto found = run_history(history)) {
                    run_history(history, Plant::none, true);
                    fmt::print("seed {}, {} cancelled after {} ms, node {} dead: {}: {}\n",
                               history.seed, to_string(kind), at, node, found->invariant,
                               found->detail);
                    return 1;
                }
            }
        }
        ++from;
    }
    fmt::print("{} cancels with a dead node: all ended\n", count);
    return 0;
}

}  // namespace
}  // namespace ballast::sim::rolls

int main(int argc, char** argv) {
    using namespace ballast::sim::rolls;
    Options options;
    CLI::App app{"Rolls simulated clusters while everything goes wrong"};
    const auto* const one =
        app.add_option("--seed", options.seed, "one history, shrunk if it fails");
    app.add_option("--from", options.from, "the first seed of many");
    app.add_option("--histories", options.histories, "how many");
    app.add_option("--plant", options.plant, "with --seed: the number of a planted bug")
        ->check(CLI::Range(std::size_t{1}, kPlants.size()));
    app.add_flag("--planted", options.planted, "look for each planted bug until it is found");
    app.add_flag("--each-crash", options.each_crash, "a crash at each write of one operation");
    app.add_flag("--cancels", options.cancels, "cancel each kind of operation with each node dead");
    app.add_flag("--trace", options.traced, "with --seed: what happened");
    CLI11_PARSE(app, argc, argv);
    if (options.planted) {
        return run_plants(options.from);
    }
    if (options.cancels) {
        return run_cancels(options.from);
    }
    if (options.each_crash) {
        return run_all_crashes(options.from);
    }
    const auto row = options.plant == 0 ? PlantRow{} : kPlants.at(options.plant - 1);
    return one->count() > 0 ? run_one(options.seed, row, options.traced) : run_many(options);
}
