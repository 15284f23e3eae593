// Runs random sequences of operator commands while brokers and the coordinator are killed.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <array>

#include "tests/sim/operator/history.hpp"
#include "tests/sim/shrink.hpp"

namespace ballast::sim::operators {
namespace {

struct PlantedBug {
    Plant plant;
    const char* name;
    const char* invariant;
};

constexpr std::array<PlantedBug, 10> kPlantedBugs{{
    {Plant::late_replicas_unseen, "replicas that arrive after the drain are not seen",
     "removed_empty"},
    {Plant::cancel_starts_nothing, "a cancel does not start the stopped nodes", "members_run"},
    {Plant::throttle_removal_lost, "the removal of a throttle is lost", "no_throttle_left"},
    {Plant::strays_unseen, "nodes on another revision are not seen", "one_revision"},
    {Plant::ensemble_unchanged, "ZooKeeper servers stop before they leave the ensemble",
     "majority"},
    {Plant::cordons_stay, "a cancelled scale-in leaves its cordons", "no_cordon_left"},
    {Plant::nodes_not_compared, "a restored coordinator ignores the nodes' generation",
     "never_back"},
    {Plant::outdated_operation_continues, "an apply continues after `up --file`", "never_back"},
    {Plant::placement_ignored, "a replaced coordinator ignores the placement", "fenced"},
    {Plant::drain_records_unread, "a restored coordinator ignores the nodes' drains", "drain_kept"},
}};

int find_planted_bugs() {
    constexpr std::uint64_t kMostSeeds = 3000;
    Counts counts;
    int missed = 0;
    for (const auto& [plant, name, invariant] : kPlantedBugs) {
        Setting setting{.seed = 1, .plant = plant};
        while (setting.seed < kMostSeeds &&
               run_history(setting, make_events(setting.seed), counts).invariant != invariant) {
            ++setting.seed;
        }
        const bool is_found = setting.seed < kMostSeeds;
        missed += is_found ? 0 : 1;
        fmt::print("{} after {} histories: {}\n", is_found ? "found" : "NOT FOUND", setting.seed,
                   name);
    }
    return missed;
}

// Prints the history, or the shortest part of it that still fails.
int trace_history(std::uint64_t seed) {
    Counts counts;
    auto events = make_events(seed);
    const auto invariant = run_history({.seed = seed}, events, counts).invariant;
    if (!invariant.empty()) {
        events = shrink(events, [&](const std::vector<Event>& fewer) {
            return run_history({.seed = seed}, fewer, counts).invariant == invariant;
        });
    }
    const auto violation = run_history({.seed = seed, .traces = true}, events, counts);
    if (invariant.empty()) {
        return 0;
    }
    fmt::print("'{}' is broken: {}\n", invariant, violation.detail);
    return 1;
}

int run_histories(std::uint64_t from, std::uint64_t histories) {
    Counts counts;
    int failures = 0;
    for (auto seed = from; seed < from + histories; ++seed) {
        const auto violation = run_history({.seed = seed}, make_events(seed), counts);
        if (!violation.invariant.empty()) {
            ++failures;
            fmt::print("seed {}: '{}' is broken: {}\n", seed, violation.invariant,
                       violation.detail);
        }
    }
    for (const auto& [what, count] : counts) {
        fmt::print("{:>8}  {}\n", count, what);
    }
    fmt::print("{} histories from seed {} on: {} failed\n", histories, from, failures);
    return failures == 0 ? 0 : 1;
}

}  // namespace
}  // namespace ballast::sim::operators

int main(int argc, char** argv) {
    using namespace ballast::sim::operators;
    std::uint64_t from = 1;
    std::uint64_t histories = 1000;
    CLI::App app{"Random operator commands while brokers and the coordinator are killed"};
    const auto* const one = app.add_option("--seed", from, "trace one history; shrink a failure");
    app.add_option("--from", from, "the first seed");
    app.add_option("--histories", histories, "the number of histories");
    const auto* const planted =
        app.add_flag("--planted")->description("look for each planted bug until it is found");
    CLI11_PARSE(app, argc, argv);
    if (*planted) {
        return find_planted_bugs();
    }
    return *one ? trace_history(from) : run_histories(from, histories);
}
