// Hosts patch themselves whenever they like, beside rolls, self-healing, cancels and failures.
// Damaged replicas, dead brokers and stops by hand last until the administrator follows the advice.
#include <fmt/format.h>

#include <algorithm>
#include <climits>

#include "coordinator/reconcile/maintenance_stages.hpp"
#include "tests/sim/operator/coordinator_model.hpp"

namespace ballast::sim::operators {
namespace {

using namespace coordinator;

class MaintenanceHistory {
  public:
    MaintenanceHistory(const Setting& setting, Counts& counts)
        : setting_(setting),
          counts_(counts),
          random_(setting.seed),
          cluster_(setting.seed),
          coordinator_(cluster_, setting, counts),
          hosts_(static_cast<std::size_t>(cluster_.document().kafka.replicas)) {}

    Violation run() {
        constexpr int kFaults = 600;
        constexpr int kSettles = 3600;
        for (second_ = 0; second_ < kFaults; ++second_) {
            pass_second(true);
        }
        coordinator_.kill_after(0);
        int quiet = 0;
        for (; second_ < kSettles && quiet < 60 && cluster_.violation().empty(); ++second_) {
            pass_second(false);
            quiet = is_at_rest() ? quiet + 1 : 0;
        }
        cluster_.require(quiet > 0, "operations_end", "a host or an operation has not finished");
        if (!has_lost_host_) {
            cluster_.check_settled();
            cluster_.check_orders();
        }
        return {cluster_.violation(), cluster_.violation_detail()};
    }

  private:
    enum class Phase : std::uint8_t { serves, starts, off, ends, failed, lost };
    struct Host {
        Phase phase = Phase::serves;
        int until = 0;  // It boots in that second. A lost one is released then.
    };

    const Setting& setting_;
    Counts& counts_;
    Random random_;
    ClusterModel cluster_;
    CoordinatorModel coordinator_;
    std::vector<Host> hosts_;
    int second_ = 0;
    int coordinator_away_ = 0;
    bool is_killed_ = false;
    bool has_lost_host_ = false;
    bool is_healthy_ = false;
    int dead_host_ = -1;  // It has died during another host's drain.

    void note(const std::string& what, int host) {
        ++counts_[what];
        if (setting_.traces) {
            fmt::print("{:>6}  host {}: {}\n", second_, host, what);
        }
    }

    bool is_at_rest() const {
        return std::ranges::all_of(coordinator_.book().all(),
                                   [](const Operation& one) { return is_over(one.state); }) &&
               (has_lost_host_ || is_healthy_) && std::ranges::all_of(hosts_, [](const Host& host) {
                   return host.phase == Phase::serves || host.phase == Phase::lost;
               });
    }

    void pass_second(bool has_faults) {
        cluster_.pass_second();
        if (coordinator_away_ > 0 && --coordinator_away_ > 0) {
            return;
        }
        try {
            if (std::exchange(is_killed_, false)) {
                coordinator_.restart();
            }
            if (has_faults && random_.chance(8)) {
                happen(static_cast<int>(random_.below(hosts_.size())));
            }
            for (int host = 0; host < std::ssize(hosts_); ++host) {
                follow_script(host);
            }
            if (has_faults) {
                die_during_drain();
            }
            const auto findings = coordinator_.heal();
            is_healthy_ = std::ranges::all_of(
                findings, [](const Finding& one) { return one.severity == Severity::info; });
            if (second_ % 20 == 0) {
                follow_advice(findings);
            }
            coordinator_.step();
            steer_what_waits();
        } catch (const CoordinatorModel::Killed&) {
            note("coordinator killed", -1);
            is_killed_ = true;
            coordinator_away_ = static_cast<int>(random_.between(2, 40));
        }
    }

    void happen(int number) {
        auto& host = hosts_[static_cast<std::size_t>(number)];
        const auto* const active = coordinator_.book().active();
        const auto choice = random_.below(20);
        if (choice < 8 && host.phase == Phase::serves && !has_lost_host_) {
            host.phase = Phase::starts;
        } else if (choice < 11) {
            const auto begun = coordinator_.begin({.work = {.kind = OperationKind::roll}});
            note(begun ? "roll begun" : "roll refused", number);
        } else if (choice < 14) {
            coordinator_.kill_after(static_cast<int>(random_.between(1, 10)));
        } else if (choice == 14 && active != nullptr) {
            note("cancel", number);
            (void)coordinator_.steer(active->id, OperationEvent::cancel);
        } else if (choice == 15) {
            cluster_.kill_broker(random_.next());
        } else if (choice == 16 && host.phase == Phase::serves && !has_lost_host_) {
            note("host failed", number);
            cluster_.switch_off(number);
            host = {Phase::failed, second_ + static_cast<int>(random_.between(20, 150))};
        } else if (choice == 17) {
            cluster_.create_topic();
        }
    }

    void die_during_drain() {
        const auto* const active = coordinator_.book().active();
        if (active == nullptr || active->work.kind != OperationKind::maintenance ||
            active->staged->current() != active->staged->stages.data() || dead_host_ >= 0 ||
            has_lost_host_ || !random_.chance(10)) {
            return;
        }
        const auto number = random_.below(hosts_.size());
        if (hosts_[number].phase == Phase::serves) {
            dead_host_ = static_cast<int>(number);
            note("broker died during a drain", dead_host_);
            cluster_.switch_off(dead_host_);
            hosts_[number] = {Phase::failed, INT_MAX};
        }
    }

    void replace_dead_host() {
        hosts_[static_cast<std::size_t>(std::exchange(dead_host_, -1))].until = second_;
    }

    // Nothing is repaired while a maintenance holds the cluster.
    void follow_advice(const std::vector<Finding>& findings) {
        const bool may_repair = coordinator_.book().active() == nullptr;
        for (const auto& finding : findings) {
            for (int number = 0; number < std::ssize(hosts_); ++number) {
                const auto name = fmt::format("kafka-{}", number);
                const auto advises = [&](const char* command) {
                    const bool is_given = finding.next_step.contains(command + name) && may_repair;
                    if (is_given) {
                        note(fmt::format("followed {}: {}", finding.code, command), number);
                    }
                    return is_given;
                };
                const auto& node = cluster_.nodes().at(name);
                cluster_.require(!finding.next_step.contains("ballast node start " + name) ||
                                     !node.is_stopped || node.stopped_for.empty(),
                                 "advice_knows_maintenance", finding.next_step);
                if (advises("ballast node start ")) {
                    cluster_.set_stopped(name, false);
                } else if (advises("ballast node replace-replica ")) {
                    cluster_.repair_replicas(name);
                } else if (number == dead_host_ && advises("ballast rebalance --leave ")) {
                    if (!coordinator_.begin({.work = {.kind = OperationKind::rebalance},
                                             .rebalance = {.leave = {name}}})) {
                        replace_dead_host();
                    }
                } else if (number == dead_host_ &&
                           (advises("ballast node replace ") ||
                            (may_repair && finding.code == "NODE_SILENT" && random_.chance(10)))) {
                    replace_dead_host();
                }
            }
        }
    }

    void switch_off(int number) {
        for (const auto& name : cluster_.nodes_on(number)) {
            cluster_.require(cluster_.nodes().at(name).is_stopped, "host_idle", name + " runs");
        }
        cluster_.switch_off(number);
        const auto other = (number + 1) % std::ssize(hosts_);
        if (random_.chance(25)) {
            note("replica damaged", number);
            cluster_.damage_replicas(fmt::format("kafka-{}", number));
        } else if (random_.chance(20) &&
                   hosts_[static_cast<std::size_t>(other)].phase == Phase::serves) {
            note("second broker stopped by hand", number);
            cluster_.stop_by_hand(fmt::format("kafka-{}", other));
        }
        const bool is_lost = !has_lost_host_ && random_.chance(6);
        has_lost_host_ = has_lost_host_ || is_lost;
        note(is_lost ? "host never returns" : "host rebooted", number);
        hosts_[static_cast<std::size_t>(number)] = {
            is_lost ? Phase::lost : Phase::off,
            second_ + static_cast<int>(random_.between(5, 120))};
    }

    void follow_script(int number) {
        auto& host = hosts_[static_cast<std::size_t>(number)];
        const auto* const own = last_maintenance(coordinator_.book(), std::to_string(number));
        const bool is_open = own != nullptr && !is_over(own->state);
        const bool may_stop_nodes = is_open && own->staged->goal.step != kMaintenanceEnds;
        for (const auto& other : coordinator_.book().all()) {
            cluster_.require(!may_stop_nodes || &other == own || !is_in_foreground(other) ||
                                 (other.staged && other.staged->goal.step == kMaintenanceEnds),
                             "one_reservation", other.id + " runs beside a maintenance");
        }
        if (own != nullptr && is_queued_again(*own) && is_open) {
            note("start undone", number);
        }
        if (host.phase == Phase::starts) {
            const auto state = coordinator_.start_maintenance(number);
            if (state == "ready") {
                switch_off(number);
            } else if (state == "failed" || (has_lost_host_ && state == "waiting")) {
                host.phase = Phase::ends;  // The command has failed or timed out.
            }
        } else if ((host.phase == Phase::off || host.phase == Phase::failed) &&
                   second_ >= host.until) {
            for (const auto& name : cluster_.nodes_on(number)) {
                (void)cluster_.ensure_node(name);
            }
            host.phase = host.phase == Phase::off ? Phase::ends : Phase::serves;
        } else if (host.phase == Phase::ends && coordinator_.end_maintenance(number) == "ended") {
            note("maintenance ended", number);
            host.phase = Phase::serves;
        } else if (is_open &&
                   (host.phase == Phase::lost ? second_ >= host.until
                                              : has_lost_host_ && is_stalled_maintenance(*own))) {
            (void)coordinator_.steer(own->id, OperationEvent::cancel);
        }
    }

    // The administrator cancels what has halted or waits for a host that is lost or stopped.
    void steer_what_waits() {
        const auto* const active = coordinator_.book().active();
        if (active != nullptr && active->work.kind != OperationKind::maintenance &&
            (!acts(active->state) ||
             cluster_.wall() - active->created > std::chrono::minutes{10})) {
            (void)coordinator_.steer(active->id, OperationEvent::cancel);
        }
    }
};

}  // namespace

Violation run_maintenance_history(const Setting& setting, Counts& counts) {
    return MaintenanceHistory(setting, counts).run();
}

}  // namespace ballast::sim::operators
