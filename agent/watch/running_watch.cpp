#include "agent/watch/running_watch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "agent/facts/command_line.hpp"
#include "agent/facts/disk_needs.hpp"
#include "agent/facts/disk_space.hpp"
#include "agent/facts/log_dir.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/metadata_volume.hpp"
#include "agent/node/scram_correction.hpp"
#include "agent/recovery/conditions.hpp"
#include "agent/start/start_sequence.hpp"
#include "common/base/files.hpp"
#include "common/base/memory_maps.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/lifetimes.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;

constexpr std::chrono::seconds kLookPeriod{1};
constexpr int kLooksBetweenDisks = 10;
constexpr int kLooksBetweenNextStarts = 60;  // each reads every process's command line
// A coordinator waits 2 s for the answer to its order.
constexpr std::chrono::milliseconds kNextStartLimit{1500};
// An answer that came too late is that of the next order, since slow disks are no reason.
constexpr std::chrono::seconds kLateAnswerCounts{30};
// A look at every thread of a JVM costs milliseconds: only where it does not answer.
constexpr std::chrono::seconds kSuspicious{2};

struct DiskLook {
    std::vector<DirFacts> dirs;
    std::int64_t needed_free_bytes = 0;
    std::optional<WallTime> certificate_expires;
    std::chrono::seconds certificate_warning{};
    std::int64_t memory_maps = 0;
    std::int64_t most_memory_maps = 0;
    std::optional<bool> metadata_log_empty;
    std::optional<bool> has_cluster_id;
    agent_api::LogPosition recovery;
    std::optional<Finding> uncorrected;
};

DiskLook look_at_disks(const PreparationInputs& inputs, pid_t jvm) {
    DiskLook look;
    look.memory_maps = jvm == 0 ? 0 : count_memory_maps(jvm);
    look.most_memory_maps = read_most_memory_maps();
    if (const auto validity = tls::validity(read_file(inputs.folders.certificate()).value_or(""))) {
        look.certificate_expires = validity->until;
        look.certificate_warning = tls::warning_period(tls::lifetime_of(*validity));
    }
    const auto document = load_accepted(inputs.folders);
    if (!document) {
        return look;
    }
    look.uncorrected = missing_scram_correction(
        inputs, *document,
        command_words(read_file(fmt::format("/proc/{}/cmdline", jvm)).value_or("")));
    const auto paths = paths_of(inputs.folders, inputs.identity);
    for (const auto& path : data_dirs(*document, inputs.identity.role, paths)) {
        look.dirs.push_back(look_at_disk(path));
    }
    look.has_cluster_id = std::ranges::any_of(look.dirs, [](const DirFacts& dir) {
        std::error_code error;
        return std::filesystem::exists(dir.path / file_name::kMetaProperties, error) || error;
    });
    look.needed_free_bytes = needed_free_bytes(*document, inputs.identity.role, look.dirs);
    if (const auto volume = MetadataVolume::of(inputs.folders, inputs.identity)) {
        const auto is_empty = volume->is_empty();
        look.metadata_log_empty = is_empty ? std::optional(*is_empty) : std::nullopt;
        look.recovery = volume->known_recovery();
    }
    return look;
}

struct Question {
    net::steady_timer timer;
    bool answered = false;
};

}  // namespace

struct RunningWatch::State : std::enable_shared_from_this<State> {
    Parts parts;
    net::steady_timer timer;
    SteadyTime due;
    std::chrono::milliseconds lateness{0};
    int looks = 0;
    bool looking_at_disks = false;
    bool ended = false;
    std::optional<WallTime> certificate_expires;
    std::optional<Finding> next_start;
    std::optional<Finding> uncorrected;
    bool looking_at_next_start = false;
    std::vector<std::shared_ptr<Question>> questions;  // that this look answers
    std::optional<SteadyTime> answered;                // the last question
    std::optional<std::vector<Finding>> warned;        // when the last look was begun
    ProcessWatch process;
    ClockWatch wall;
    RunningFacts facts;
    std::optional<bool> metadata_log_empty;
    std::optional<bool> has_cluster_id;
    agent_api::LogPosition recovery;

    explicit State(Parts given) : parts(std::move(given)), timer(parts.loop) {
        facts.role = parts.inputs.identity.role;
        facts.deployment = parts.inputs.identity.deployment;
    }

    void wait() {
        due = parts.clock.steady() + kLookPeriod;
        timer.expires_after(kLookPeriod);
        timer.async_wait([self = shared_from_this()](boost::system::error_code error) {
            if (!error && !self->ended) {
                self->look();
                self->wait();
            }
        });
    }

    void look() {
        const auto now = parts.clock.steady();
        lateness = std::chrono::duration_cast<std::chrono::milliseconds>(now - due);
        facts.clock_jump = wall.update(now, parts.clock.wall());
        // A log that a new JVM is filling must not be reported as lost.
        if (looks++ % kLooksBetweenDisks == 0 || (facts.pid != 0 && metadata_log_empty == true)) {
            look_at_disks_later();
        }
        const auto seen = parts.seen();
        facts.served = seen.served;
        facts.unanswered = seen.unanswered;
        facts.recovering = seen.recovering;
        facts.no_progress = seen.no_progress;
        if (certificate_expires) {
            facts.certificate_expires = *certificate_expires;
            facts.certificate_left = std::chrono::duration_cast<std::chrono::seconds>(
                *certificate_expires - parts.clock.wall());
        }
        if (facts.pid != 0) {
            const auto activity =
                process.update(sample_process(facts.pid, facts.unanswered >= kSuspicious), now);
            facts.stopped_by_signal = activity.stopped_by_signal;
            // One that has not served yet may wait for others without doing anything.
            facts.cpu_idle = seen.served ? activity.cpu_idle : std::chrono::milliseconds{0};
            facts.disk_wait = activity.disk_wait;
            auto findings = find_while_running(facts);
            if (uncorrected && seen.served) {
                findings.push_back(*uncorrected);
            }
            // What holds it is looked at more often: who mends it does not want to wait.
            const int pause = next_start ? kLooksBetweenDisks : kLooksBetweenNextStarts;
            if (seen.served && (looks % pause == 0 || !same_codes(findings))) {
                warned = findings;
                look_at_next_start_later();
            }
            parts.found(findings);
        }
    }

    bool same_codes(const std::vector<Finding>& findings) const {
        return warned && std::ranges::equal(findings, *warned, {}, &Finding::code, &Finding::code);
    }

    // One that is under way answers all who ask meanwhile.
    void look_at_next_start_later() {
        if (looking_at_next_start) {
            return;
        }
        looking_at_next_start = true;
        net::post(parts.disk, [self = shared_from_this(), inputs = parts.inputs, jvm = facts.pid] {
            auto found = look_at_next_start(inputs, jvm);
            net::post(self->parts.loop, [self, jvm, found = std::move(found)]() mutable {
                self->looking_at_next_start = false;
                if (jvm == self->facts.pid) {
                    self->next_start = std::move(found);
                }
                for (const auto& question : std::exchange(self->questions, {})) {
                    question->answered = true;
                    question->timer.cancel();
                    self->answered = self->parts.clock.steady();
                }
            });
        });
    }

    // One look waits for a disk that hangs, no second one is added to it.
    void look_at_disks_later() {
        if (looking_at_disks) {
            return;
        }
        looking_at_disks = true;
        net::post(parts.disk, [self = shared_from_this(), inputs = parts.inputs, jvm = facts.pid] {
            auto look = look_at_disks(inputs, jvm);
            net::post(self->parts.loop, [self, look = std::move(look)]() mutable {
                self->facts.memory_maps = look.memory_maps;
                self->facts.most_memory_maps = look.most_memory_maps;
                self->looking_at_disks = false;
                self->metadata_log_empty = look.metadata_log_empty;
                self->has_cluster_id = look.has_cluster_id;
                self->recovery = look.recovery;
                self->uncorrected = std::move(look.uncorrected);
                self->facts.dirs = std::move(look.dirs);
                self->facts.needed_free_bytes = look.needed_free_bytes;
                self->certificate_expires = look.certificate_expires;
                self->facts.certificate_warning = look.certificate_warning;
            });
        });
    }
};

RunningWatch::RunningWatch(Parts parts) : state_(std::make_shared<State>(std::move(parts))) {
    state_->wait();
}

RunningWatch::~RunningWatch() {
    state_->ended = true;
    state_->timer.cancel();
}

void RunningWatch::start(pid_t jvm) {
    state_->facts.pid = jvm;
    state_->facts.dirs.clear();  // of before a repair, perhaps
    state_->process = {};
    state_->next_start.reset();
    state_->uncorrected.reset();
    state_->answered.reset();
    state_->warned.reset();
    state_->look_at_disks_later();
}

void RunningWatch::stop() {
    start(0);
}

const RunningFacts& RunningWatch::facts() const {
    return state_->facts;
}

std::optional<WallTime> RunningWatch::certificate_expires() const {
    return state_->certificate_expires;
}

void RunningWatch::describe_metadata_log(NodeReport& report) const {
    report.metadata_log_empty = state_->metadata_log_empty;
    // Such a broker writes meta.properties once it has reached ZooKeeper. On hosts, its own record
    // does not tell a new broker from one that has served.
    if (const auto& identity = state_->parts.inputs.identity;
        identity.role == Role::kafka && !identity.quorum.is_used()) {
        report.born = state_->has_cluster_id;
    }
    if (state_->recovery.epoch > 0) {
        report.recovery_epoch = state_->recovery.epoch;
        report.recovery_offset = state_->recovery.offset;
    }
}

std::optional<Finding> RunningWatch::next_start() const {
    return state_->next_start;
}

net::awaitable<Result<void>> RunningWatch::can_start_again() {
    const auto state = state_;
    const auto question = std::make_shared<Question>(
        Question{.timer = net::steady_timer(state->parts.loop, kNextStartLimit)});
    state->questions.push_back(question);
    state->look_at_next_start_later();
    co_await question->timer.async_wait(net::as_tuple(net::use_awaitable));
    const auto now = state->parts.clock.steady();
    if (!question->answered && (!state->answered || now - *state->answered > kLateAnswerCounts)) {
        // No word on the start itself: the order may come again, and the late answer counts.
        co_return fail(ErrorKind::refused,
                       fmt::format("cannot check whether the JVM could start again: the node's "
                                   "disks have not responded for {} ms",
                                   kNextStartLimit.count()),
                       "DISKS_SILENT");
    }
    if (const auto& held = state->next_start) {
        co_return fail(
            ErrorKind::refused,
            fmt::format("if the JVM were stopped now, it could not start again: {}: {}; {}",
                        held->code, held->reason, held->next_step),
            "CANNOT_START_AGAIN");
    }
    co_return Result<void>{};
}

std::chrono::milliseconds RunningWatch::lateness() const {
    return state_->lateness;
}

void RunningWatch::set_identity(NodeIdentity identity) {
    state_->parts.inputs.identity = std::move(identity);
}

}  // namespace ballast::agent
