// Runs random sequences of operator commands while brokers and the coordinator are killed.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <array>

#include "tests/sim/agent/random.hpp"
#include "tests/sim/operator/history.hpp"
#include "tests/sim/shrink.hpp"

namespace ballast::sim::operators {
namespace {

using MakeEvents = std::vector<Event> (*)(std::uint64_t seed);

// The pauses are longer than in other histories, so that values which kill later get their time.
std::vector<Event> make_setting_events(std::uint64_t seed) {
    constexpr std::array kOthers{"apply",          "rollback",      "pause",
                                 "resume",         "cancel",        "roll",
                                 "create a topic", "kill a broker", "kill the coordinator"};
    Random random(seed);
    std::vector<Event> events(static_cast<std::size_t>(random.between(2, 14)));
    for (auto& event : events) {
        event.after = static_cast<int>(random.below(random.chance(60) ? 12 : 150));
        event.kind = event_kind(random.chance(45) ? "apply a setting"
                                                  : kOthers.at(random.below(kOthers.size())));
        event.choice = random.next();
    }
    return events;
}

// A switch takes minutes, so these pauses are long too.
std::vector<Event> make_tls_events(std::uint64_t seed) {
    constexpr std::array kOthers{"apply",       "rollback",      "pause",
                                 "resume",      "cancel",        "cancel",
                                 "roll",        "scale kafka",   "scale quorum",
                                 "down and up", "kill a broker", "kill the coordinator"};
    Random random(seed);
    std::vector<Event> events(static_cast<std::size_t>(random.between(2, 14)));
    for (auto& event : events) {
        event.after = static_cast<int>(random.below(random.chance(50) ? 12 : 120));
        event.kind =
            event_kind(random.chance(35) ? "switch TLS" : kOthers.at(random.below(kOthers.size())));
        event.choice = random.next();
    }
    return events;
}

struct PlantedBug {
    Plant plant;
    const char* name;
    const char* invariant;
    MakeEvents events = make_events;
};

constexpr std::array<PlantedBug, 16> kPlantedBugs{{
    {Plant::announcements_not_awaited, "nodes switch to a listener that a voter has not announced",
     "listener_known", make_tls_events},
    {Plant::blocked_port_unseen, "nodes switch to a blocked port", "port_reachable",
     make_tls_events},
    {Plant::no_trial, "all brokers get a dynamic value at once", "one_broker_first",
     make_setting_events},
    {Plant::dynamic_value_stays, "a repair changes only the brokers' files", "operations_end",
     make_setting_events},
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
    {Plant::old_logs_kept, "a surviving controller keeps its log in a recovery", "one_quorum"},
    {Plant::controllers_not_introduced,
     "brokers lose their votes before they know the dedicated controllers", "quorum_found"},
}};

int find_planted_bugs() {
    constexpr std::uint64_t kMostSeeds = 3000;
    Counts counts;
    int missed = 0;
    for (const auto& [plant, name, invariant, events] : kPlantedBugs) {
        Setting setting{.seed = 1, .plant = plant};
        while (setting.seed < kMostSeeds &&
               run_history(setting, events(setting.seed), counts).invariant != invariant) {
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
int trace_history(std::uint64_t seed, std::vector<Event> events) {
    Counts counts;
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

template <class Run>
int run_histories(std::uint64_t from, std::uint64_t histories, Run run) {
    Counts counts;
    int failures = 0;
    for (auto seed = from; seed < from + histories; ++seed) {
        const auto violation = run(seed, counts);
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

// Interrupts a move to dedicated controllers in each of its seconds. A kill comes after each of the
// next few writes and requests. After most cancels, a majority of the voters loses its disks.
int interrupt_splits() {
    constexpr int kSeconds = 120;
    constexpr std::array<std::pair<const char*, std::uint64_t>, 4> kFaults{
        {{"cancel", 5}, {"down and up", 1}, {"kill a broker", 1}, {"kill the coordinator", 8}}};
    Counts counts;
    std::uint64_t histories = 0;
    int failures = 0;
    for (int second = 0; second < kSeconds; ++second) {
        for (const auto& [fault, choices] : kFaults) {
            for (std::uint64_t choice = 0; choice < choices; ++choice, ++histories) {
                const bool loses_disks = std::string_view(fault) == "cancel" && choice > 0;
                const auto violation = run_history(
                    {.seed = 3},
                    {{.after = 1, .kind = event_kind("scale quorum"), .choice = 1},
                     {.after = second, .kind = event_kind(fault), .choice = choice},
                     {.after = loses_disks ? 60 : 20,
                      .kind = event_kind(loses_disks ? "lose the majority" : "create a topic"),
                      .choice = loses_disks ? choice : 0}},
                    counts);
                if (!violation.invariant.empty()) {
                    ++failures;
                    fmt::print("{} ({}) in second {}: '{}' is broken: {}\n", fault, choice, second,
                               violation.invariant, violation.detail);
                }
            }
        }
    }
    fmt::print("{} histories with {} cancels and {} coordinator kills: {} failed\n", histories,
               counts["event cancel"], counts["coordinator killed"], failures);
    // The last cancels must come too late, or the final stages were never interrupted.
    const bool covers_all =
        counts["event scale quorum"] == histories && counts["event lose the majority"] > kSeconds &&
        counts["event cancel (refused)"] > 0 && counts["coordinator killed"] > 0;
    return failures == 0 && covers_all ? 0 : 1;
}

// Interrupts the recovery of a lost majority in each of its seconds, in both KRaft modes.
int interrupt_recoveries() {
    constexpr int kSeconds = 25;
    constexpr std::uint64_t kChoices = 6;
    Counts counts;
    std::uint64_t histories = 0;
    int failures = 0;
    for (const auto* const fault :
         {"cancel", "pause", "down and up", "the lost disks return", "kill the coordinator"}) {
        for (int second = 0; second < kSeconds; ++second) {
            for (std::uint64_t choice = 0; choice < 2 * kChoices; ++choice, ++histories) {
                const auto violation = run_history(
                    {.seed = 2 + choice % 2},
                    {{.after = 1, .kind = event_kind("lose the majority"), .choice = choice / 2},
                     {.after = second, .kind = event_kind(fault), .choice = choice / 2},
                     {.after = 10, .kind = event_kind("create a topic")}},
                    counts);
                if (!violation.invariant.empty()) {
                    ++failures;
                    fmt::print("{} ({}) in second {}: '{}' is broken: {}\n", fault, choice, second,
                               violation.invariant, violation.detail);
                }
            }
        }
    }
    fmt::print("{} histories with {} cancels and {} coordinator kills: {} failed\n", histories,
               counts["event cancel"], counts["coordinator killed"], failures);
    const bool covers_all = counts["event lose the majority"] == histories &&
                            counts["coordinator killed"] > 0 &&
                            counts["event cancel (refused)"] > 0;
    return failures == 0 && covers_all ? 0 : 1;
}

// Interrupts a switch to TLS at every third second, in both KRaft modes, and then asks for the
// opposite of what the cluster has.
int interrupt_tls_switches() {
    constexpr int kSeconds = 330;
    Counts counts;
    std::uint64_t histories = 0;
    int failures = 0;
    for (const auto* const fault :
         {"cancel", "down and up", "kill a broker", "kill the coordinator"}) {
        for (std::uint64_t second = 0; second < kSeconds; second += 3) {
            for (const std::uint64_t seed : {3U, 5U}) {
                ++histories;
                const auto violation =
                    run_history({.seed = seed},
                                {{.after = 1, .kind = event_kind("switch TLS")},
                                 {.after = static_cast<int>(second),
                                  .kind = event_kind(fault),
                                  .choice = second % 8},
                                 {.after = 60, .kind = event_kind("switch TLS")}},
                                counts);
                if (!violation.invariant.empty()) {
                    ++failures;
                    fmt::print("seed {}, {} in second {}: '{}' is broken: {}\n", seed, fault,
                               second, violation.invariant, violation.detail);
                }
            }
        }
    }
    fmt::print("{} histories with {} cancels and {} coordinator kills: {} failed\n", histories,
               counts["event cancel"], counts["coordinator killed"], failures);
    const bool covers_all = counts["event switch TLS"] > histories &&
                            counts["coordinator killed"] > 0 &&
                            counts["event cancel (refused)"] > 0;
    return failures == 0 && covers_all ? 0 : 1;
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
    const auto* const split = app.add_flag("--split")->description(
        "interrupt a move to dedicated controllers in each second");
    const auto* const recovery =
        app.add_flag("--recovery")->description("interrupt a quorum recovery in each second");
    const auto* const settings =
        app.add_flag("--settings")->description("apply settings that crash the brokers");
    const auto* const tls = app.add_flag("--tls")->description("switch tls.replication on and off");
    const auto* const tls_steps =
        app.add_flag("--tls-steps")
            ->description("interrupt a switch of tls.replication throughout its steps");
    const auto* const maintenance =
        app.add_flag("--maintenance")->description("let the hosts patch themselves");
    CLI11_PARSE(app, argc, argv);
    if (*maintenance) {
        return run_histories(from, *one ? 1 : histories, [&](std::uint64_t seed, Counts& counts) {
            return run_maintenance_history({.seed = seed, .traces = !one->empty()}, counts);
        });
    }
    if (*tls_steps) {
        return interrupt_tls_switches();
    }
    if (*recovery) {
        return interrupt_recoveries();
    }
    if (*split) {
        return interrupt_splits();
    }
    if (*planted) {
        return find_planted_bugs();
    }
    const auto events = *settings ? make_setting_events : *tls ? make_tls_events : make_events;
    return *one ? trace_history(from, events(from))
                : run_histories(from, histories, [&](std::uint64_t seed, Counts& counts) {
                      return run_history({.seed = seed}, events(seed), counts);
                  });
}
