#include "coordinator/platform/attached/direct_canary.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/this_coro.hpp>
#include "common/base/files.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/create_topics.hpp"
#include "common/kafka/delete_topics.hpp"
#include "common/kafka/own_changes.hpp"
#include "common/kafka/produce.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

using boost::asio::awaitable;

constexpr std::chrono::seconds kCanaryLimit{5};
constexpr std::chrono::milliseconds kCanaryPeriod{200};

std::filesystem::path canary_mark(const ClusterFolder& folder) {
    return folder.coordinator().root / "created-canary-topic";
}

const TopicEntry* find_canary_topic(const ClusterView& view) {
    const auto topics = view.kafka.partitions.topics();
    const auto found = std::ranges::find(topics, kafka::kCanaryTopic, &TopicEntry::name);
    return found == topics.end() ? nullptr : &*found;
}

awaitable<Result<void>> delete_canary_at(DirectCluster& cluster, std::int32_t broker) {
    constexpr std::int16_t kNoSuchTopic = 3;
    const kafka::DeleteTopics request{.names = {kafka::kCanaryTopic}, .timeout = kCanaryLimit};
    CO_TRY(auto connection, co_await cluster.connect(broker, kCanaryLimit));
    CO_TRY(const auto body, approve_own(kafka::OwnPurpose::canary, request));
    CO_TRY(const auto deleted, co_await connection.exchange().ask(kafka::ApiKey::delete_topics,
                                                                  body, kafka::decode_delete_topics,
                                                                  {.time = 2 * kCanaryLimit}));
    co_return deleted.empty() || deleted[0].error == kNoSuchTopic
        ? Result<void>()
        : kafka::check_error(deleted[0].error, deleted[0].message);
}

}  // namespace

void DirectCanary::renew() {
    until_ = clock_.steady() + std::chrono::seconds{30};
}

std::optional<agent_api::CanaryFigures> DirectCanary::figures(std::int32_t broker) const {
    const auto now = clock_.steady();
    if (now >= until_) {
        return std::nullopt;
    }
    agent_api::CanaryFigures figures{.error = writers_.empty() ? problem_
                                                               : "it leads no canary partition"};
    for (const auto& [partition, writer] : writers_) {
        if (writer.broker == broker) {
            figures.error = writer.problem;
            figures.waiting =
                std::max(figures.waiting, std::chrono::ceil<std::chrono::milliseconds>(
                                              now - writer.waiting_since.value_or(now)));
        }
    }
    return figures;
}

// Its min ISR lets any one replica stop, so that the topic never blocks a restart.
awaitable<Result<void>> DirectCanary::create_topic(std::int32_t controller, std::size_t brokers,
                                                   boost::asio::thread_pool& disk) {
    if (brokers < 2) {
        co_return fail(ErrorKind::refused, "it needs two brokers");
    }
    const auto mark = canary_mark(folder_);
    CO_TRY(const bool is_first_attempt, co_await run_blocking(disk, [&] {
               return update_file_durably(mark, "", kPrivateFile);
           }));
    CO_TRY(auto connection, co_await cluster_->connect(controller, kCanaryLimit));
    const auto replicas = static_cast<std::int16_t>(std::min<std::size_t>(brokers, 3));
    const kafka::CreateTopics request{
        .topics = {{.name = kafka::kCanaryTopic,
                    .partitions = static_cast<std::int32_t>(brokers),
                    .replication_factor = replicas,
                    .configs = {{"retention.ms", "3600000"},
                                {"cleanup.policy", "delete"},
                                {"min.insync.replicas", std::to_string(replicas - 1)}}}},
        .timeout = kCanaryLimit};
    CO_TRY(const auto body, approve_own(kafka::OwnPurpose::canary, request));
    CO_TRY(const auto created, co_await connection.exchange().ask(kafka::ApiKey::create_topics,
                                                                  body, kafka::decode_create_topics,
                                                                  {.time = 2 * kCanaryLimit}));
    auto done =
        created.empty() ? Result<void>() : kafka::check_error(created[0].error, created[0].message);
    if (!done && is_first_attempt && done.error().code != "REQUEST_TIMED_OUT") {
        co_await run_blocking(disk, [&] { return system_files().unlink(mark); });
    }
    co_return done;
}

awaitable<void> DirectCanary::tend(std::function<const ClusterView&()> view,
                                   boost::asio::thread_pool& disk) {
    const auto executor = co_await boost::asio::this_coro::executor;
    const auto* const controller = way_to_controller(view());
    if (clock_.steady() >= until_ || controller == nullptr || !missing_facts(view()).empty()) {
        co_return;
    }
    if (const auto* const topic = find_canary_topic(view())) {
        for (std::uint32_t partition = 0; partition < topic->count; ++partition) {
            if (writers_.try_emplace(partition).second) {
                boost::asio::co_spawn(executor, write(partition, view), boost::asio::detached);
            }
        }
    } else if (clock_.steady() >= created_again_) {
        created_again_ = clock_.steady() + std::chrono::minutes{1};
        const auto created =
            co_await create_topic(controller->id, view().kafka.brokers.size(), disk);
        problem_ = created ? "it is starting"
                           : std::string(kafka::kCanaryTopic) +
                                 " cannot be created: " + created.error().message;
    }
}

awaitable<void> DirectCanary::write(std::uint32_t partition,
                                    std::function<const ClusterView&()> view) {
    auto& writer = writers_[partition];
    Result<kafka::Connection> connection = fail(ErrorKind::unreachable, "it is starting");
    for (const auto* topic = find_canary_topic(view());
         topic != nullptr && partition < topic->count && clock_.steady() < until_;
         topic = find_canary_topic(view())) {
        const auto& table = view().kafka.partitions;
        const auto state = table.at(topic->first + partition);
        writer.broker = table.brokers()[state.replicas.front()];
        writer.waiting_since = writer.waiting_since.value_or(clock_.steady());
        if (!connection && state.leader >= 0) {
            connection = co_await cluster_->connect(
                table.brokers()[state.replicas[static_cast<std::size_t>(state.leader)]],
                kCanaryLimit);
        }
        if (connection) {
            const auto written = co_await connection->exchange().ask(
                kafka::ApiKey::produce,
                kafka::encode_produce_probe(kafka::kCanaryTopic,
                                            static_cast<std::int32_t>(partition), clock_.wall(),
                                            kCanaryLimit),
                kafka::decode_produce, {.time = kCanaryLimit});
            if (written) {
                writer = {.broker = writer.broker, .problem = {}};
            } else if (written.error().code == "TOPIC_AUTHORIZATION_FAILED") {
                writer.problem =
                    std::string("the login lacks the ACL Write on ") + kafka::kCanaryTopic;
            } else {
                connection = std::unexpected(written.error());
            }
        }
        co_await async_pause(kCanaryPeriod);
    }
    writers_.erase(partition);
}

Result<void> delete_canary_topic(const ClusterFolder& folder,
                                 const DirectCluster::Options& connection) {
    if (std::error_code ignored; !std::filesystem::exists(canary_mark(folder), ignored)) {
        return {};
    }
    TRY(const auto cluster, DirectCluster::open(connection));
    TRY_VOID(run_here(cluster->bootstrap(kCanaryLimit)));
    Result<void> deleted;
    for (const auto& [id, broker] :
         cluster->brokers()) {  // With ZooKeeper, only the controller can.
        deleted = run_here(delete_canary_at(*cluster, id));
        if (deleted || (deleted.error().kind == ErrorKind::refused &&
                        deleted.error().code != "NOT_CONTROLLER")) {
            break;
        }
    }
    return deleted;
}

}  // namespace ballast::coordinator
