// `ballast mirror run` supervises MirrorMaker, measures the lag and translates the groups' offsets.
#include <fmt/format.h>

#include <thread>

#include "common/base/display_width.hpp"
#include "common/base/files.hpp"
#include "common/base/plural.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/mirror/maker_process.hpp"
#include "coordinator/cli/mirror/mirror_clients.hpp"
#include "coordinator/cli/mirror/mirror_target.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/mirror/broker_link.hpp"
#include "coordinator/mirror/maker_settings.hpp"
#include "coordinator/mirror/mirror_monitor.hpp"
#include "coordinator/mirror/topic_sizes.hpp"

namespace ballast::cli {
namespace {

using namespace mirror;
using namespace std::chrono_literals;

constexpr int kMostMakerRestarts = 3;
constexpr auto kMirrorStall = 60s;
// The next reading follows soon, so each one waits only briefly.
constexpr Patience kReadingPatience{.failures = 3s, .throttling = 5s};

Result<MakerClient> maker_client(const coordinator::DirectCluster& cluster,
                                 const std::string& file) {
    MakerClient client{.bootstrap = bootstrap_text(cluster)};
    if (file.empty()) {
        return client;
    }
    std::error_code error;
    client.file = std::filesystem::absolute(file, error);
    if (!std::filesystem::is_regular_file(client.file, error) ||
        client.file.string().find_first_of(":}") != std::string::npos) {
        return fail(ErrorKind::invalid,
                    file +
                        " must be a regular file without ':' or '}' in its path, because "
                        "MirrorMaker reads it too");
    }
    TRY(const auto text, read_file(client.file));
    for (const auto& [key, value] : parse_properties(text)) {
        client.keys.push_back(key);
    }
    return client;
}

class MirrorRunner {
  public:
    MirrorRunner(const Reader& read, Terminal& terminal, MirrorTarget target,
                 std::vector<std::string> java)
        : read_(read),
          terminal_(terminal),
          name_(read.argument()),
          direct_target_(std::move(target)),
          maker_(std::move(java)) {}

    // Only wrong input and a MirrorMaker that keeps exiting end it; either cluster may return.
    Result<void> run() {
        InterruptWait interrupt;
        for (bool ends = false; !ends;) {
            const auto began = clock_.steady();
            const auto done = run_round();
            if (!done &&
                (done.error().kind == ErrorKind::invalid || done.error().kind == ErrorKind::io)) {
                return done;
            }
            log_change(failure_, done ? "" : done.error().message);
            do {
                ends = interrupt.wait(1s);
            } while (!ends && clock_.steady() - began < 10s && !has_new_phase());
        }
        const bool was_in_charge = maker_.runs();
        maker_.stop();
        if (was_in_charge && target_) {
            state_.reading.is_running = false;
            (void)store_.store(*target_, state_.reading);  // Otherwise its age tells.
        }
        return {};
    }

  private:
    const Reader& read_;
    Terminal& terminal_;
    std::string name_;
    MirrorTarget direct_target_;
    MakerProcess maker_;
    SystemClock clock_;
    MirrorStore store_{name_};
    MirrorStore summary_{name_, MirrorStore::Scope::summary};
    CompactedTopic offsets_{state_topic(name_) + ".offsets"};
    CompactedTopic status_{state_topic(name_) + ".status"};
    std::shared_ptr<coordinator::DirectCluster> direct_source_;
    std::string source_address_;
    std::unique_ptr<MirrorCluster> target_;
    MirrorState state_;
    std::map<std::string, std::int64_t> copied_;  // MirrorMaker runs with these partition counts.
    std::set<std::string> started_names_;
    SteadyTime started_;
    MirrorMonitor monitor_{store_};
    RemoteSearches searches_;
    DiskWatch disks_;
    int restarts_ = 0;
    std::string failure_;
    std::string group_failure_;
    std::string reported_;

    void log(const std::string& line) {
        terminal_.write_error(fmt::format("{} {}\n", to_rfc3339(clock_.wall()), line));
    }

    void log_change(std::string& last, const std::string& line) {
        if (std::exchange(last, line) != line && !line.empty()) {
            log(line);
        }
    }

    void stop_maker(std::string_view why) {
        if (maker_.runs()) {
            log(fmt::format("stopping MirrorMaker, because {}", why));
            maker_.stop();
        }
        copied_.clear();
        started_names_.clear();
    }

    bool has_new_phase() {
        const auto state = target_ ? summary_.load(*target_) : fail(ErrorKind::unreachable, "");
        return state && !state_.name.empty() &&
               std::exchange(state_.phase, state->phase) != state->phase;
    }

    Result<void> run_round() {
        target_.reset();
        auto connected = connect_cluster(direct_target_.cluster(), MirrorCluster::Side::target,
                                         kReadingPatience);
        if (!connected && direct_target_.follow_login(clock_.steady())) {
            stop_maker("the cluster's inter-broker login has changed");
        }
        TRY(target_, std::move(connected));
        auto loaded = store_.load(*target_);
        if (!loaded && loaded.error().kind == ErrorKind::not_found) {
            stop_maker("the mirror no longer exists");
            loaded.error().message += "; with ACLs, its --user lets this login see it";
        }
        watch_disks(loaded ? *loaded : state_);
        TRY(state_, std::move(loaded));
        if (state_.phase != Phase::copying) {
            stop_maker(fmt::format("the mirror is in the phase {}", to_string(state_.phase)));
        } else if (!maker_.runs()) {
            TRY(const bool is_taken, target_->has_members(state_topic(name_)));
            if (is_taken) {
                return fail(ErrorKind::refused,
                            "waiting until another MirrorMaker of this mirror has ended");
            }
        }
        auto& reading = state_.reading;
        const auto measured = measure();
        if (!measured && measured.error().code == "WRONG_CLUSTER") {
            stop_maker("another cluster answers at the source's address");
        }
        disks_.report(reading.problems);
        reading.written = to_millis(clock_.wall());
        reading.is_running = true;
        reading.failure = measured ? "" : measured.error().message;
        TRY_VOID(store_.store(*target_, reading));
        std::vector<std::string> lines;
        for (const auto& [code, message] : reading.problems) {
            lines.push_back(fmt::format("{}: {}", code, printable(message)));
        }
        log_change(reported_, join(lines, "\n"));
        return measured;
    }

    // MirrorMaker goes on copying while a measurement fails, so this does not depend on one.
    void watch_disks(const MirrorState& state) {
        if (state.phase != Phase::copying || read_.flag("ignore-free-space")) {
            disks_ = {};
        } else if (const auto disks = read_target_disks(*target_, state)) {
            disks_.update(*disks);
        }
        if (disks_.pauses()) {
            stop_maker("a disk of the target would fill up");
        }
    }

    Result<void> measure() {
        const auto& definition = state_.definition;
        if (!direct_source_ ||
            std::exchange(source_address_, definition.bootstrap) != definition.bootstrap ||
            direct_source_->cluster_id() != definition.cluster_id) {
            TRY(direct_source_, open_mirror_source(read_, definition));
        }
        state_.reading.reaches_source = false;
        TRY(const auto source,
            connect_cluster(direct_source_, MirrorCluster::Side::source, kReadingPatience));
        state_.reading.reaches_source = true;
        if (state_.phase == Phase::copying) {
            TRY_VOID(forget_earlier_positions());
        }
        MirrorSurvey survey(*source, *target_, state_);
        const auto surveyed = survey.measure(offsets_, false, &searches_);
        if (std::ranges::any_of(survey.dropped,
                                [&](const auto& id) { return copied_.contains(id); })) {
            stop_maker("the topics have changed");
        }
        TRY_VOID(surveyed);
        auto& reading = state_.reading;
        if (state_.phase != Phase::copying) {
            const auto& late = survey.behind.empty() ? survey.unreplicated : survey.behind;
            if (has_switched(state_.phase) && !late.empty()) {
                reading.problems.clear();
                add_problem(reading.problems, kLateWrites,
                            fmt::format("up to {} on the source will never be copied from",
                                        counted(survey.records, "record")),
                            late);
            }
            return {};
        }
        TRY_VOID(monitor_.record(survey));
        TRY_VOID(disks_.pauses() ? Result<void>() : supervise(*source, survey));
        monitor_.review(survey);
        log_change(group_failure_, monitor_.failure());
        return {};
    }

    // A topic without progress is new to the mirror, but an earlier one may have had its name.
    Result<void> forget_earlier_positions() {
        TRY_VOID(offsets_.refresh(*target_));
        std::set<std::string> names;
        for (const auto& [id, topic] : state_.topics) {
            if (state_.progress.contains(id)) {
                continue;
            }
            names.insert(topic.name);
            if (started_names_.contains(topic.name)) {
                stop_maker("the topics have changed");
                TRY_VOID(offsets_.refresh(*target_));
            }
        }
        return offsets_.write(*target_, position_tombstones(offsets_.values(), names));
    }

    Result<void> supervise(const MirrorCluster& source, const MirrorSurvey& survey) {
        std::map<std::string, std::int64_t> wanted;
        for (const auto& [id, topic] : survey.topics) {
            wanted[id] = topic.partitions;
        }
        if (wanted != copied_) {
            stop_maker("the topics have changed");
            restarts_ = 0;
        }
        const bool has_exited = !copied_.empty() && !maker_.runs();
        const bool is_stalled = maker_.runs() && survey.stalled_seconds >= kMirrorStall.count();
        const bool had_time = clock_.steady() - started_ >= kMirrorStall;
        if (is_stalled && (had_time || restarts_ > 0)) {
            TRY_VOID(status_.refresh(*target_));
            auto cause = task_failure(status_.values());
            if (cause.empty() && !survey.in_transaction.empty()) {
                cause = "a transaction is open in " + survey.in_transaction.front();
            }
            add_problem(state_.reading.problems, kMirrorStalled,
                        fmt::format("{}nothing has been copied for a minute or longer from",
                                    cause.empty() ? "" : cause + "; "),
                        survey.behind);
        } else if (maker_.runs() && had_time) {
            restarts_ = 0;
        }
        if (has_exited && restarts_ >= kMostMakerRestarts) {
            return fail(ErrorKind::io,
                        "MirrorMaker keeps exiting; its output above has the reason");
        }
        if (has_exited || (is_stalled && had_time && restarts_ < kMostMakerRestarts)) {
            ++restarts_;
            stop_maker("the copy has stalled");
        }
        if (maker_.runs() || wanted.empty()) {
            return {};
        }
        copied_ = std::move(wanted);
        return start_maker(source, survey.topics);
    }

    // At its start, MirrorMaker would add the missing partitions by itself.
    Result<void> start_maker(const MirrorCluster& source,
                             std::map<std::string, MirroredTopic> topics) {
        std::erase_if(topics, [&](const auto& entry) {
            return std::ssize(source.find(entry.second.name)->partitions) !=
                   entry.second.partitions;
        });
        if (topics.empty()) {
            copied_.clear();
            return {};
        }
        TRY(const auto from,
            maker_client(*direct_source_, read_.text("command-config").value_or("")));
        TRY(const auto to, maker_client(*direct_target_.cluster(), direct_target_.file()));
        const auto tasks = read_.integer("tasks").value_or(
            default_tasks(topics, std::thread::hardware_concurrency()));
        log(fmt::format(
            "starting MirrorMaker for {} with {}; its checkpoint and heartbeat connectors "
            "are turned off, and it reports that as two errors",
            counted(topics.size(), "topic"), counted(tasks, "task")));
        started_ = clock_.steady();
        for (const auto& [id, topic] : topics) {
            started_names_.insert(topic.name);
        }
        return maker_.start(maker_settings(name_, from, to, topics, tasks));
    }
};

Result<int> run_mirror(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY_VOID(check_mirror_name(read.argument()));
    TRY(auto target, MirrorTarget::open(read, choice));
    TRY_VOID(maker_client(*target.cluster(), target.file()));
    TRY(auto java, MakerProcess::find_command(read.text("kafka-home").value_or("")));
    TRY_VOID(MirrorRunner(read, terminal, std::move(target), std::move(java)).run());
    return kExitDone;
}

}  // namespace

CommandSpec mirror_run_row(const ArgumentSpec& name, const OptionSpec& source) {
    return {
        .path = "mirror run",
        .run = run_mirror,
        .summary = "Copy a mirror's records until it is interrupted",
        .text =
            "Runs MirrorMaker 2, measures the lag every ten seconds, and keeps the groups' "
            "positions for a failover. It needs no local state, and waits for a cluster that "
            "is down. It pauses while a disk with copies has less than 10 % free. After a switch, "
            "it only reports late writes to the source.\n"
            "The client files may have tuning keys, such as fetch.max.bytes and linger.ms. "
            "KAFKA_HEAP_OPTS, KAFKA_OPTS and KAFKA_LOG4J_OPTS are honored.",
        .arguments = {name},
        .options = {source,
                    {.name = "target-config",
                     .value = value(ValueKind::file, "FILE"),
                     .help = "Client properties for this cluster, from `client-config` (default: "
                             "the chosen cluster's inter-broker login, if one is needed)"},
                    {.name = "to",
                     .value = value(ValueKind::text, "HOST:PORT"),
                     .help = "Brokers of this cluster (default: bootstrap.servers in that "
                             "file, or else those of the chosen cluster)"},
                    {.name = "tasks",
                     .value = integer("COUNT", 1, 256),
                     .help = "MirrorMaker's tasks (default: one for each core, up to 8)"},
                    {.name = "kafka-home",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "Use the MirrorMaker of this unpacked Kafka 4"},
                    {.name = "ignore-free-space",
                     .value = flag(),
                     .help = "Keep copying even if that fills the disks of this cluster"}},
        .examples = {{"ballast mirror run old --command-config old.conf", ""}},
        .exit_codes = {{0, "it was interrupted"},
                       {1, "MirrorMaker is not installed, or keeps exiting"}},
        .ignores_context = true};
}

}  // namespace ballast::cli
