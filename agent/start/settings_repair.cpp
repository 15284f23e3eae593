#include "agent/start/settings_repair.hpp"

#include <algorithm>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <csignal>

#include "agent/node/log_dir_record.hpp"
#include "agent/node/metadata_volume.hpp"
#include "agent/process/short_process.hpp"
#include "agent/relay/quorum_settings.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/kafka/stored_metadata.hpp"
#include "common/net/await.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::milliseconds kRepairPoll{500};
constexpr std::chrono::seconds kControllerStops{20};

// A Kafka 4 broker starts with the settings of its newest snapshot, before it reads the log that
// takes them back (KAFKA-17431).
bool snapshot_has_old_value(const NodeFolder& folders, const agent_api::DynamicSettings& changes) {
    kafka::StoredMetadata snapshot;
    const auto read = kafka::replay_metadata_snapshot(
        recorded_metadata_dir(folders) / kMetadataLog,
        [&](kafka::BatchStart /*start*/, std::string_view batch) { return snapshot.apply(batch); });
    return read && std::ranges::any_of(snapshot.configs(), [&](const kafka::DynamicConfig& stored) {
               return std::ranges::any_of(changes, [&](const agent_api::DynamicSetting& change) {
                   return stored.resource ==
                              kafka::ConfigResource{kafka::ResourceType::broker, change.broker} &&
                          stored.name == change.name && stored.value != change.value;
               });
           });
}

struct RepairAttempt {
    const StartSequence& sequence;
    const Prepared& jvm;
    SettingsRepair request;

    boost::asio::awaitable<Result<void>> write() const {
        return write_quorum_settings(sequence.inputs.folders,
                                     using_only(jvm.metadata_from, sequence.inputs.identity),
                                     request.changes, sequence.disk);
    }

    boost::asio::awaitable<bool> is_snapshot_harmful() const {
        return run_blocking(sequence.disk, [this] {
            return request.follows_crash && !jvm.program.starts_with("3.") &&
                   snapshot_has_old_value(sequence.inputs.folders, request.changes);
        });
    }

    boost::asio::awaitable<Result<void>> run_controller(std::vector<std::string> overrides) const {
        auto argv = jvm.argv;
        argv.insert(argv.end(), overrides.begin(), overrides.end());
        if (co_await is_snapshot_harmful()) {
            argv.insert(argv.end(), {"--override", "metadata.log.max.snapshot.interval.ms=3000"});
        }
        const auto log = sequence.inputs.folders.log() / "controller-only.out";
        const auto executor = co_await boost::asio::this_coro::executor;
        CO_TRY(const auto controller, ShortProcess::start(executor, argv, jvm.environment, log));
        sequence.tell_action({},
                             "running only the controller role, to change dynamic settings in the "
                             "quorum; its output is in " +
                                 log.string());
        Result<void> written = fail(ErrorKind::timed_out, "no controller is active");
        boost::asio::steady_timer pause(executor);
        while (sequence.is_wanted() && sequence.clock.steady() < request.expires) {
            pause.expires_after(kRepairPoll);
            (void)co_await pause.async_wait(kAwait);
            if (!written) {
                written = co_await write();
            }
            if (written && !co_await is_snapshot_harmful()) {
                break;
            }
        }
        controller->signal(SIGTERM);
        (void)co_await controller->wait(kControllerStops);  // Its destructor kills it otherwise.
        co_return written;
    }

    boost::asio::awaitable<Result<void>> run() const {
        const auto& inputs = sequence.inputs;
        const auto written = co_await write();
        if (written && !co_await is_snapshot_harmful()) {
            co_return written;
        }
        auto overrides = co_await run_blocking(
            sequence.disk, [&] { return controller_overrides(inputs.folders); });
        if (!sequence.is_wanted()) {
            co_return fail(ErrorKind::refused, "the start was cancelled");
        }
        if (inputs.identity.quorum.has_controller(inputs.identity.id)) {
            CO_TRY(auto words, std::move(overrides));
            co_return co_await run_controller(std::move(words));
        }
        CO_TRY_VOID(written);
        // The quorum has just committed a change, so this broker can copy its log from there.
        sequence.tell_action({},
                             "setting the metadata log aside: its snapshot has the old settings");
        co_return co_await run_blocking(sequence.disk, [&]() -> Result<void> {
            TRY(const auto volume, MetadataVolume::of(inputs.folders, inputs.identity));
            return volume.set_aside();
        });
    }
};

}  // namespace

boost::asio::awaitable<std::optional<StartVerdict>> repair_settings(const StartSequence& sequence,
                                                                    const Prepared& jvm) {
    auto& request = sequence.requests.settings;
    if (!request || sequence.clock.steady() >= request->expires || !sequence.is_wanted() ||
        !sequence.was_ordered(request->command)) {
        co_return std::nullopt;
    }
    const RepairAttempt attempt{sequence, jvm, *request};
    const auto done = co_await attempt.run();
    if (done && request && request->changes == attempt.request.changes) {
        request.reset();
    }
    co_return StartVerdict{
        .step = StartStep::wait,
        .finding = {.reason = done ? "the dynamic settings were changed in the metadata quorum"
                                   : "the dynamic settings cannot be changed yet: " +
                                         done.error().message},
        .look_again = kRepairPoll};
}

}  // namespace ballast::agent
