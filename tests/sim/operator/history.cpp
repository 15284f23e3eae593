#include "tests/sim/operator/history.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include <optional>
#include "common/document/members.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "tests/sim/operator/coordinator_model.hpp"

namespace ballast::sim::operators {
namespace {

using namespace coordinator;

class History {
  public:
    History(const Setting& setting, Counts& counts)
        : setting_(setting),
          counts_(counts),
          cluster_(setting.seed),
          coordinator_(cluster_, setting, counts) {}

    Violation run(const std::vector<Event>& events);

    Result<void> apply(std::uint64_t choice) {
        auto wanted = cluster_.document();
        const auto value = choice / 3 % 3;
        if (choice % 3 == 0) {
            wanted.logging.level = std::array{"INFO", "WARN", "ERROR"}.at(value);
        } else if (choice % 3 == 1 && has_zookeeper(wanted)) {
            wanted.zookeeper.config["maxClientCnxns"] = std::to_string(100 + value);
        } else {
            wanted.kafka.config["queued.max.requests"] = std::to_string(600 + value);
        }
        return coordinator_.apply(document::to_yaml(wanted));
    }

    Result<void> roll_back(std::uint64_t /*choice*/) { return coordinator_.roll_back(); }
    Result<void> apply_setting(std::uint64_t choice) { return coordinator_.apply_setting(choice); }
    Result<void> switch_tls(std::uint64_t choice) { return coordinator_.switch_tls(choice); }

    // It names either the child or its parent.
    template <OperationEvent event>
    Result<void> steer(std::uint64_t choice) {
        const auto* const active = coordinator_.book().active();
        if (active == nullptr) {
            return fail(ErrorKind::not_found, "no operation is active");
        }
        const auto id = choice % 2 == 0 && !active->parent.empty() ? active->parent : active->id;
        return coordinator_.steer(id, event);
    }

    Result<void> scale_brokers(std::uint64_t choice) {
        return coordinator_.scale(
            {.replicas = 2 + static_cast<int>(choice % 5), .rebalance = choice / 5 % 4 != 0});
    }

    Result<void> remove_broker(std::uint64_t choice) {
        const auto ids = ids_of(cluster_.document(), Role::kafka);
        return coordinator_.scale({.replicas = static_cast<int>(ids.size()) - 1,
                                   .leaving = {fmt::format("kafka-{}", ids[choice % ids.size()])}});
    }

    Result<void> scale_quorum(std::uint64_t choice) {
        return coordinator_.scale(
            {.role = has_zookeeper(cluster_.document()) ? Role::zookeeper : Role::controller,
             .replicas = 1 + 2 * static_cast<int>(choice % 3)});
    }

    Result<void> rebalance(std::uint64_t choice) {
        return coordinator_.begin({.work = {.kind = OperationKind::rebalance},
                                   .moves = {.limit = choice % 2 == 0 ? 0 : 10 << 20}});
    }

    Result<void> rotate(std::uint64_t choice) {
        Goal goal{.step = std::array{"", "", "trust", "sign", "forget"}.at(choice % 5)};
        const auto kind =
            goal.step.empty() ? OperationKind::rotate_certificates : OperationKind::rotate_ca;
        return coordinator_.begin(
            {.work = {.kind = kind}, .staged = plan_stages(kind, std::move(goal))});
    }

    // Each of these names one broker.
    template <OperationKind kind>
    Result<void> visit(std::uint64_t choice) {
        const auto ids = ids_of(cluster_.document(), Role::kafka);
        cluster_.pass_second();  // Drains are told apart by their time.
        return coordinator_.begin(
            {.work = {.kind = kind,
                      .options = {.nodes = {fmt::format("kafka-{}", ids[choice % ids.size()])}}}});
    }

    // Their stages run, but their actions have no effect on the model.
    Result<void> other_stages(std::uint64_t choice) {
        using enum OperationKind;
        const auto kind =
            std::array{rotate_password, finalize_upgrade, replace_node, empty_log_dir}.at(choice %
                                                                                          4);
        return coordinator_.begin(
            {.work = {.kind = kind},
             .staged = plan_stages(kind, {.nodes = {"kafka-0"}, .log_dir = "data"})});
    }

    Result<void> undrain(std::uint64_t choice) {
        std::vector<Operation> drains;
        std::ranges::copy_if(coordinator_.book().all(), std::back_inserter(drains), keeps_drained);
        if (drains.empty()) {
            return fail(ErrorKind::not_found, "no broker is drained");
        }
        const auto& drain = drains[choice / 2 % drains.size()];
        drains_[drain.created] = std::max(drains_[drain.created], Told::ending);
        return coordinator_.steer(drain.id, choice % 2 == 0 && drain.code == kDrained
                                                ? OperationEvent::resume
                                                : OperationEvent::cancel);
    }

    Result<void> balance_leaders(std::uint64_t /*choice*/) {
        cluster_.elect_preferred();
        return {};
    }

    Result<void> down(std::uint64_t choice) {
        cluster_.down();
        coordinator_away_ = 1 + static_cast<int>(choice % 20);
        is_down_ = true;
        return {};
    }

    // On a running cluster, it starts the members that are stopped.
    Result<void> up(std::uint64_t /*choice*/) {
        if (setting_.plant != Plant::nodes_not_compared) {
            cluster_.adopt_newer_state(true);
        }
        if (std::exchange(has_edited_file_, false)) {
            cluster_.edit_file();
        }
        cluster_.up();
        return {};
    }

    Result<void> up_with_file(std::uint64_t choice) {
        has_edited_file_ = true;
        return down(choice);
    }

    Result<void> back_up(std::uint64_t /*choice*/) {
        backups_.push_back({cluster_.files(), coordinator_});
        return {};
    }

    // It restores any earlier backup: on another host, or in place while the cluster is down.
    Result<void> restore(std::uint64_t choice) {
        has_lost_work_ = has_lost_work_ || coordinator_.has_work_to_finish();
        const Copy present{cluster_.files(), coordinator_};
        const auto& backup = backups_.at(choice / 2 % backups_.size());
        auto files = backup.files;
        files.placement = present.files.placement;
        cluster_.use_files(std::move(files));
        coordinator_.restore_journal(backup.coordinator);
        if (choice % 2 == 0) {
            return down(choice);
        }
        replaced_.emplace(present);
        cluster_.raise_placement();
        coordinator_away_ = 2;
        return {};
    }

    // It runs with its own files and journal, and its operator tries to use it.
    Result<void> revive_old_coordinator(std::uint64_t choice) {
        if (!replaced_) {
            return fail(ErrorKind::not_found, "no coordinator was replaced");
        }
        const auto current = cluster_.files();
        cluster_.use_files(replaced_->files);
        auto& old = replaced_->coordinator;
        old.kill_after(0);
        old.restart();
        cluster_.require(!old.scale({.replicas = 2 + static_cast<int>(choice % 5)}), "fenced",
                         "a replaced coordinator accepted a request");
        old.step();
        cluster_.use_files(current);
        return {};
    }

    Result<void> create_topic(std::uint64_t /*choice*/) {
        cluster_.create_topic();
        return {};
    }

    Result<void> kill_broker(std::uint64_t choice) {
        cluster_.kill_broker(choice);
        return {};
    }

    // What an operation leaves behind if it loses the quorum for good is not modeled.
    Result<void> lose_majority(std::uint64_t choice) {
        if (coordinator_.book().active() != nullptr) {
            return fail(ErrorKind::refused, "an operation is active");
        }
        TRY_VOID(cluster_.lose_disks(choice));
        has_lost_majority_ = true;
        return coordinator_.recover_quorum();
    }

    Result<void> return_disks(std::uint64_t /*choice*/) { return cluster_.return_disks(); }
    Result<void> recover_quorum(std::uint64_t /*choice*/) { return coordinator_.recover_quorum(); }

    Result<void> kill_coordinator(std::uint64_t choice) {
        coordinator_.kill_after(1 + static_cast<int>(choice % 40));
        return {};
    }

    Result<void> fail_platform(std::uint64_t choice) {
        coordinator_.fail_platform_until(cluster_.now() + std::chrono::seconds(choice % 90));
        return {};
    }

  private:
    struct Copy {
        ClusterModel::CoordinatorFiles files;
        CoordinatorModel coordinator;
    };

    const Setting& setting_;
    Counts& counts_;
    ClusterModel cluster_;
    CoordinatorModel coordinator_;
    int second_ = 0;
    int coordinator_away_ = 0;  // seconds until it starts again
    bool is_down_ = false;      // `ballast up` follows when that time is over
    bool has_edited_file_ = false;
    bool has_lost_majority_ = false;
    std::vector<Copy> backups_{{cluster_.files(), coordinator_}};
    std::optional<Copy> replaced_;
    // A restore has dropped an unfinished operation, so nothing cleans up after it.
    bool has_lost_work_ = false;

    // What the operator has been told about each drain.
    enum class Told : std::uint8_t { complete, ending, ended };
    std::map<WallTime, Told> drains_;

    void watch_drains() {
        for (const auto& drain : coordinator_.book().all()) {
            if (drain.code == kDrained) {
                drains_.try_emplace(drain.created, Told::complete);
            } else if (drain.work.kind == OperationKind::drain && is_over(drain.state)) {
                const bool was_asked = drains_[drain.created] != Told::complete;
                const bool was_removed = !has_node(cluster_.document(), Role::kafka,
                                                   std::stoi(drain.nodes.front().name.substr(6)));
                cluster_.require(was_asked || was_removed, "drain_kept",
                                 drain.id + " ended by itself");
                drains_[drain.created] = drain.code.empty() && drain.nodes.front().note.empty()
                                             ? Told::ended
                                             : Told::ending;
            }
        }
    }

    void pass_seconds(int seconds) {
        for (; seconds > 0; --seconds) {
            pass_second();
        }
    }

    void end_drains() {
        constexpr int kForgotten = 150;
        const auto& all = coordinator_.book().all();
        for (const auto& [created, told] : drains_) {
            const bool lasts = std::ranges::any_of(all, [&](const Operation& drain) {
                return drain.created == created && keeps_drained(drain);
            });
            cluster_.require(told == Told::ending || lasts == (told == Told::complete),
                             "drain_kept", lasts ? "a drain came back" : "a drain was lost");
        }
        pass_seconds(30);
        cluster_.check_leaders(drained_brokers(coordinator_.book()));
        while (undrain(setting_.seed)) {
            trace("undrain");
        }
        for (int i = 0; i < kForgotten && std::ranges::any_of(all, is_open_drain); ++i) {
            pass_second();
        }
        cluster_.require(std::ranges::none_of(all, is_open_drain), "operations_end",
                         "a drain is open");
        cluster_.check_orders();
    }

    void trace(std::string_view what) const {
        if (setting_.traces) {
            fmt::print("{:>6}  {}\n", second_, what);
        }
    }

    void note_kill() {
        trace("the coordinator is killed");
        ++counts_["coordinator killed"];
        coordinator_away_ = 2;
    }

    void pass_second() {
        ++second_;
        cluster_.pass_second();
        if (coordinator_away_ > 0) {
            if (--coordinator_away_ > 0) {
                return;
            }
            if (std::exchange(is_down_, false)) {
                (void)up(0);
            }
            coordinator_.restart();
        }
        try {
            coordinator_.step();
            watch_drains();
        } catch (const CoordinatorModel::Killed&) {
            note_kill();
        }
    }

    void happen(const Event& event);

    // A cancelled change of the quorum asks for a repeated request, and one voter cannot restart.
    Result<void> repair() {
        if (cluster_.has_lost_disks()) {
            return coordinator_.recover_quorum();
        }
        if (coordinator_.restore_votes()) {
            return {};
        }
        const auto role = cluster_.quorum_role();
        const int members = replicas_of(cluster_.document(), role);
        if (is_splitting(cluster_.document())) {
            return coordinator_.scale(
                {.role = role, .replicas = members, .policy = {.allow_unavailable = true}});
        }
        if (role != Role::kafka && (members == 1 || members != std::ssize(cluster_.voters()))) {
            return coordinator_.scale({.role = role, .replicas = std::max(members, 3)});
        }
        return coordinator_.apply_last_good();
    }

    // A restart rightly waits for as long as an interrupted recovery leaves no voter to spare.
    bool waits_for_lost_voters(const Operation& operation) const {
        return has_lost_majority_ && operation.work.kind == OperationKind::restart &&
               operation.state == OperationState::running &&
               cluster_.wall() - operation.created > std::chrono::minutes{10} &&
               (!cluster_.has_majority() || cluster_.voters().size() < 3);
    }

    // Without new faults, the operator resumes or cancels what waits, and then applies the
    // cluster's configuration until there is nothing to do.
    void settle() {
        constexpr int kSettles = 3600;
        constexpr int kQuiet = 45;  // longer than a killed broker stays down
        coordinator_.kill_after(0);
        coordinator_.fail_platform_until({});
        std::string obstacle;
        int resumes = static_cast<int>(setting_.seed / 3 % 3);
        int quiet = 0;
        for (const int end = second_ + kSettles; second_ < end && cluster_.violation().empty();) {
            pass_second();
            if (coordinator_away_ > 0) {
                continue;
            }
            if (const auto* const active = coordinator_.book().active()) {
                quiet = 0;
                obstacle = fmt::format("{} is {}", active->id, to_string(active->state));
                if (!acts(active->state) || waits_for_lost_voters(*active)) {
                    const bool resume = resumes-- > 0;
                    trace(resume ? "resume" : "cancel");
                    (void)coordinator_.steer(
                        active->id, resume ? OperationEvent::resume : OperationEvent::cancel);
                } else if (cluster_.has_bad_settings && second_ % kQuiet == 0) {
                    (void)coordinator_.apply_last_good();  // It supersedes a roll that is stuck.
                }
            } else if (has_lost_work_) {
                ++counts_["ended without the final checks, because a restore dropped an operation"];
                return;
            } else if (++quiet % kQuiet == 0) {
                const auto repaired = repair();
                if (!repaired && repaired.error().code == "NOTHING_TO_DO") {
                    cluster_.check_settled();
                    end_drains();
                    return;
                }
                obstacle = repaired ? "" : "the repair is refused: " + repaired.error().message;
                trace(repaired ? "a repair starts" : obstacle);
            }
        }
        cluster_.require(false, "operations_end", obstacle);
    }
};

struct EventKind {
    std::string_view name;
    Result<void> (History::*happen)(std::uint64_t choice);
    std::uint64_t weight;
    bool needs_coordinator = true;
};

constexpr std::array<EventKind, 33> kEventKinds{{
    {"apply", &History::apply, 3},
    {"rollback", &History::roll_back, 1},
    {"pause", &History::steer<OperationEvent::pause>, 1},
    {"resume", &History::steer<OperationEvent::resume>, 3},
    {"cancel", &History::steer<OperationEvent::cancel>, 3},
    {"scale kafka", &History::scale_brokers, 4},
    {"scale kafka --remove", &History::remove_broker, 3},
    {"scale quorum", &History::scale_quorum, 3},
    {"rebalance", &History::rebalance, 2},
    {"rotate", &History::rotate, 2},
    {"roll", &History::visit<OperationKind::roll>, 1},
    {"restart", &History::visit<OperationKind::restart>, 1},
    {"agent upgrade", &History::visit<OperationKind::agent_upgrade>, 1},
    {"settings", &History::visit<OperationKind::settings>, 1},
    {"other stages", &History::other_stages, 1},
    {"drain", &History::visit<OperationKind::drain>, 4},
    {"undrain", &History::undrain, 2},
    {"Kafka balances leaders", &History::balance_leaders, 1, false},
    {"down and up", &History::down, 1, false},
    {"up", &History::up, 1, false},
    {"down and up --file", &History::up_with_file, 1, false},
    {"backup", &History::back_up, 2},
    {"restore", &History::restore, 2, false},
    {"revive the old coordinator", &History::revive_old_coordinator, 2},
    {"create a topic", &History::create_topic, 4, false},
    {"the platform fails", &History::fail_platform, 1, false},
    {"lose the majority", &History::lose_majority, 2},
    {"the lost disks return", &History::return_disks, 1, false},
    {"quorum recover", &History::recover_quorum, 1},
    {"kill a broker", &History::kill_broker, 2, false},
    {"kill the coordinator", &History::kill_coordinator, 4, false},
    {"apply a setting", &History::apply_setting, 0},
    {"switch TLS", &History::switch_tls, 0},
}};

void History::happen(const Event& event) {
    const auto& kind = kEventKinds.at(event.kind);
    if (is_down_ || (kind.needs_coordinator && coordinator_away_ > 0)) {
        return;
    }
    trace(kind.name);
    try {
        const auto done = (this->*kind.happen)(event.choice);
        ++counts_[fmt::format("event {}{}", kind.name, done ? "" : " (refused)")];
        if (!done) {
            trace("refused: " + done.error().message);
        }
    } catch (const CoordinatorModel::Killed&) {
        note_kill();
    }
}

Violation History::run(const std::vector<Event>& events) {
    for (const auto& event : events) {
        pass_seconds(event.after);
        happen(event);
    }
    trace("the faults stop");
    settle();
    return {cluster_.violation(), cluster_.violation_detail()};
}

}  // namespace

std::size_t event_kind(std::string_view name) {
    return static_cast<std::size_t>(std::ranges::find(kEventKinds, name, &EventKind::name) -
                                    kEventKinds.begin());
}

std::vector<Event> make_events(std::uint64_t seed) {
    std::vector<std::size_t> kinds;
    for (std::size_t kind = 0; kind < kEventKinds.size(); ++kind) {
        kinds.insert(kinds.end(), kEventKinds.at(kind).weight, kind);
    }
    Random random(seed);
    std::vector<Event> events(static_cast<std::size_t>(random.between(10, 35)));
    for (auto& event : events) {
        event.after = static_cast<int>(random.below(random.chance(70) ? 6 : 25));
        event.kind = kinds[random.below(kinds.size())];
        event.choice = random.next();
    }
    return events;
}

Violation run_history(const Setting& setting, const std::vector<Event>& events, Counts& counts) {
    return History(setting, counts).run(events);
}

}  // namespace ballast::sim::operators
