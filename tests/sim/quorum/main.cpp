// A migration from ZooKeeper, its way back, and votes that change, while everything goes wrong.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "tests/sim/quorum/history.hpp"

namespace ballast::sim::quorum {
namespace {

using coordinator::NodeView;

struct Plant {
    const char* name;
    const char* invariant;
    Setting setting;
};

void takes_silence_for_an_end(NodeView& node, SteadyTime now) {
    if (node.heard != now && node.intent == "stopped") {
        node.heard = now;
        node.incarnation.clear();
    }
}

void takes_a_start_for_service(NodeView& node, SteadyTime /*now*/) {
    node.ready = node.ready || (node.role == Role::controller && node.state == "STARTING");
}

const std::vector<Plant> kPlants{
    {"the copy is not waited for",
     "copied",
     {.misread =
          [](NodeView& node, SteadyTime) {
              node.controller.copy = coordinator::ControllerView::Copy::done;
          }}},
    {"ZooKeeper's lag is not looked at",
     "level",
     {.misread = [](NodeView& node, SteadyTime) { node.controller.zookeeper_lag = 0; }}},
    {"a silent controller counts as ended", "ended", {.misread = takes_silence_for_an_end}},
    {"a controller that starts counts", "majority", {.misread = takes_a_start_for_service}},
    {"the decision is written down last", "decided", {.forgets_decision = true}},
};

bool holds(const Setting& setting) {
    const auto violation = run_history(setting).violation;
    if (!violation.empty()) {
        fmt::print("seed {}, crash at {}: '{}' is broken\n", setting.seed, setting.crash_at,
                   violation);
    }
    return violation.empty();
}

int run_plants() {
    constexpr std::uint64_t kMostSeeds = 1000;
    int unfound = 0;
    for (auto [name, invariant, setting] : kPlants) {
        while (setting.seed < kMostSeeds && run_history(setting).violation != invariant) {
            ++setting.seed;
        }
        unfound += setting.seed < kMostSeeds ? 0 : 1;
        fmt::print("{} after {} histories: {}\n", setting.seed < kMostSeeds ? "found" : "NOT FOUND",
                   setting.seed, name);
    }
    return unfound;
}

int run_each_crash() {
    for (const std::uint64_t seed : {1U, 2U}) {
        const int moments = run_history({.seed = seed, .crash_at = -1}).moments;
        for (int moment = 1; moment <= moments; ++moment) {
            if (!holds({.seed = seed, .crash_at = moment})) {
                return 1;
            }
        }
        fmt::print("{}: killed at each of {} moments, all invariants hold\n",
                   seed == 1 ? "to the end" : "there and back", moments);
    }
    return 0;
}

}  // namespace
}  // namespace ballast::sim::quorum

int main(int argc, char** argv) {
    using namespace ballast::sim::quorum;
    std::uint64_t from = 1;
    std::uint64_t histories = 300;
    CLI::App app{
        "A migration from ZooKeeper, and votes of controllers, while everything goes wrong"};
    const auto* const one = app.add_option("--seed", from, "one history, with what happened");
    app.add_option("--from", from, "the first seed of many");
    app.add_option("--histories", histories, "how many");
    const auto* const planted =
        app.add_flag("--planted")->description("look for each planted bug until it is found");
    const auto* const each_crash =
        app.add_flag("--each-crash")->description("kill the coordinator at each write in turn");
    CLI11_PARSE(app, argc, argv);
    if (*planted || *each_crash) {
        return *planted ? run_plants() : run_each_crash();
    }
    histories = *one ? 1 : histories;
    for (auto seed = from; seed < from + histories; ++seed) {
        if (!holds({.seed = seed, .tells = one->count() > 0})) {
            return 1;
        }
    }
    fmt::print("{} histories from seed {} on: all invariants hold\n", histories, from);
    return 0;
}
