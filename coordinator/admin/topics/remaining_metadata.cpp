#include "coordinator/admin/topics/remaining_metadata.hpp"

#include <fmt/format.h>
#include "common/cluster/partition_name.hpp"
#include "common/kafka/broker_questions.hpp"
#include "coordinator/admin/topics/metadata_log.hpp"

namespace ballast {
namespace {

constexpr std::chrono::seconds kMetadataDirLimit{5};
constexpr std::string_view kHowToReplaceTheDisk =
    "replace the disk on one node at a time: run `ballast node stop NODE`, copy everything that is "
    "left in the directory to the new disk (cp -a), mount the new disk at the same path, and run "
    "`ballast node start NODE`";

boost::asio::awaitable<Result<std::vector<kafka::ConfigEntry>>> ask_metadata_log_settings(
    AskedBroker& broker, kafka::CallLimit limit) {
    CO_TRY_VOID(co_await broker.exchange.negotiate(limit));
    kafka::DescribeConfigs request;
    request.resources.push_back(
        {.resource = {.type = kafka::ResourceType::broker, .name = std::to_string(broker.agent.id)},
         .keys = metadata_log_keys()});
    CO_TRY(auto configs, co_await kafka::ask_configs(broker.exchange, std::move(request), limit));
    if (configs.size() != 1 || configs.front().error != 0) {
        co_return fail(ErrorKind::refused, "the broker did not describe its configuration");
    }
    co_return std::move(configs.front().entries);
}

}  // namespace

Result<std::string> describe_remaining_metadata(const std::string& dir,
                                                const AdminCluster& cluster) {
    AskedBrokers brokers(broker_agents(cluster), kMetadataDirLimit);
    const auto all = brokers.all();
    const auto answers =
        brokers.ask_each<std::vector<kafka::ConfigEntry>>(all, ask_metadata_log_settings);
    std::string lines;
    for (std::size_t i = 0; i < all.size(); ++i) {
        const auto& name = all[i]->agent.name;
        if (!answers[i]) {
            return std::unexpected(in_context(
                answers[i].error(),
                fmt::format("cannot determine whether {} keeps metadata in {}", name, dir)));
        }
        if (const auto log = metadata_log_in(dir, *answers[i])) {
            lines += fmt::format(
                "\n  {}: {}{}", name, log->dir,
                log->of_controller ? " (a controller: the quorum depends on this copy)" : "");
        }
    }
    return lines.empty() ? lines
                         : fmt::format(
                               "the KRaft metadata log ({}) stays in {}, because Kafka cannot move "
                               "it:{}\nAfter the partitions have moved, {}",
                               kMetadataLog, dir, lines, kHowToReplaceTheDisk);
}

}  // namespace ballast
