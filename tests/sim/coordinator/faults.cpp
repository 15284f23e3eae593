#include "tests/sim/coordinator/faults.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "tests/sim/agent/random.hpp"

namespace ballast::sim::rolls {

std::string to_string(const Fault& fault) {
    return fmt::format("{:>7.1f} s  {} (node {}, {:.1f} s)", static_cast<double>(fault.at) / 1000,
                       kFaultNames.at(static_cast<std::size_t>(fault.kind)), fault.node,
                       static_cast<double>(fault.span) / 1000);
}

std::string to_string(const Crash& crash) {
    return fmt::format(
        "{} dies at write {}, which is {}on the disk",
        crash.node ? fmt::format("the agent of node {}", *crash.node) : "the coordinator",
        crash.write, crash.written ? "" : "not ");
}

namespace {

using enum coordinator::OperationKind;
constexpr std::array kWork{roll, roll, roll, settings, apply, agent_upgrade, rebalance};

// One fault begins before the operation reaches its node, and ends just after another one strikes.
// Whatever it held up then happens in a cluster that has changed.
void stretch_to_another(std::vector<Fault>& faults, Random& random) {
    auto& stretched = faults.at(random.below(faults.size()));
    const auto end = faults.at(random.below(faults.size())).at + random.between(0, 2'000);
    stretched.at = random.between(0, std::min<Milliseconds>(end, 10'000));
    stretched.span = end - stretched.at;
}

}  // namespace

// Few kinds of faults in each history, and most of them around one moment, so that rare ones meet.
History make_history(std::uint64_t seed, std::vector<FaultKind> kinds) {
    Random random(seed);
    const bool chosen = !kinds.empty();
    History history{.seed = seed,
                    .kind = kWork.at(seed % kWork.size()),
                    .crash = {},
                    .brokers = static_cast<int>(random.between(3, 6)),
                    .max_parallel = static_cast<int>(random.below(3)),
                    .faults = {}};
    while (!chosen && kinds.size() < 3) {
        kinds.push_back(static_cast<FaultKind>(random.below(kFaultNames.size())));
    }
    const auto moment = random.between(0, 70'000);
    const auto count = random.below(10);
    for (std::uint64_t i = 0; i < count; ++i) {
        history.faults.push_back({.at = random.chance(70) ? moment + random.between(0, 8'000)
                                                          : random.between(0, 90'000),
                                  .kind = kinds.at(random.below(kinds.size())),
                                  .node = static_cast<std::uint32_t>(random.below(9)),
                                  .span = random.chance(15) ? random.between(60'000, 300'000)
                                                            : random.between(200, 40'000)});
    }
    if (count > 1 && random.chance(40)) {
        stretch_to_another(history.faults, random);
    }
    std::ranges::sort(history.faults, {}, &Fault::at);
    return history;
}

}  // namespace ballast::sim::rolls
