// Hosts patch themselves whenever they like, beside rolls, self-healing, cancels and failures.
#include <fmt/format.h>

#include <algorithm>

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

    void note(const std::string& what, int host) {
        ++counts_[what];
        if (setting_.traces) {
            fmt::print("{:>6}  host {}: {}\n", second_, host, what);
        }
    }

    bool is_at_rest() const {
        return std::ranges::all_of(coordinator_.book().all(),
                                   [](const Operation& one) { return is_over(one.state); }) &&
               std::ranges::all_of(hosts_, [](const Host& host) {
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
            coordinator_.heal();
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

    void switch_off(int number) {
        for (const auto& name : cluster_.nodes_on(number)) {
            cluster_.require(cluster_.nodes().at(name).is_stopped, "host_idle", name + " runs");
        }
        cluster_.switch_off(number);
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
        cluster_.require(!may_stop_nodes || coordinator_.book().active() == own, "one_reservation",
                         "another operation runs beside a maintenance");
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
        } else if (host.phase == Phase::lost && is_open && second_ >= host.until) {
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
