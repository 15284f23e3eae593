#include "coordinator/admin/topics/producer_routes.hpp"

#include "common/base/collect.hpp"
#include "coordinator/admin/topics/partition_logs.hpp"
#include "coordinator/admin/topics/topic_client.hpp"

namespace ballast {
namespace {

api::TopicProducersPartition producers_message(const PartitionTransactions& partition) {
    return {.partition = partition.partition,
            .leader = partition.leader < 0 ? std::nullopt : std::optional(partition.leader),
            .producer_ids = partition.producer_ids,
            .open_transactions =
                partition.producer_ids ? std::optional(partition.open_count) : std::nullopt,
            .transactions = to_vector(partition.open, transaction_message),
            .problem = partition.problem ? partition.problem->message : ""};
}

std::vector<PartitionTransactions> partitions_after(const kafka::Topic& topic, std::int64_t after) {
    std::vector<PartitionTransactions> partitions;
    for (const auto& partition : topic.partitions) {
        if (partition.index > after) {
            partitions.push_back(
                {.topic = topic.name, .partition = partition.index, .leader = partition.leader});
        }
    }
    std::ranges::sort(partitions, {}, &PartitionTransactions::partition);
    return partitions;
}

Result<AdminAnswer> get_producers(const AdminCluster& cluster, const AdminRequest& request) {
    constexpr std::size_t kPartitionsPerPage = 100;
    const auto& name = request.http.parameters.at("topic");
    if (!coordinator::is_name(name)) {
        return fail(ErrorKind::invalid, "the path does not contain a valid topic name");
    }
    TopicClient client(broker_agents(cluster), {});
    TRY(auto topic, client.read(name));
    TRY_VOID(select_partition(topic, coordinator::integer_or(request.http, "partition", -1)));
    auto partitions = partitions_after(topic, coordinator::integer_or(request.http, "after", -1));
    const auto tried = describe_transactions(
        client.brokers(),
        std::span(partitions).first(std::min(partitions.size(), kPartitionsPerPage)), SystemClock(),
        std::chrono::seconds{10});
    api::TopicProducers out{.topic = name};
    for (const auto& partition : std::span(partitions).first(tried)) {
        out.partitions.push_back(producers_message(partition));
        if (partition.problem) {
            auto text = "the list is incomplete: " + partition.problem->message;
            if (std::ranges::count(out.warnings, text) == 0) {
                out.warnings.push_back(std::move(text));
            }
        }
    }
    if (tried < partitions.size()) {
        out.next = std::to_string(partitions[tried - 1].partition);
    }
    return AdminAnswer{api::write(out)};
}

}  // namespace

api::OpenTransaction transaction_message(const OpenTransaction& transaction) {
    return {.producer_id = transaction.producer_id,
            .producer_epoch = transaction.producer_epoch,
            .start_offset = transaction.start_offset,
            .age_seconds = transaction.age ? std::optional(transaction.age->count()) : std::nullopt,
            .transactional_id = transaction.transactional_id,
            .late = transaction.is_late};
}

AdminRoute producer_route() {
    using coordinator::ParameterType;
    auto row =
        admin_route("GET", "/v1/topics/{topic}/producers", get_producers, "describeTopicProducers",
                    "Counts the producer IDs of up to 100 partitions, and lists their open "
                    "transactions",
                    "TopicProducers");
    row.api.query = {{.name = "partition",
                      .type = ParameterType::integer,
                      .description = "Return only this partition.",
                      .most = INT32_MAX},
                     {.name = "after",
                      .type = ParameterType::integer,
                      .description = "Continue with the `next` of the previous response.",
                      .most = INT32_MAX}};
    row.api.route.deadline = std::chrono::minutes{2};
    return row;
}

}  // namespace ballast
