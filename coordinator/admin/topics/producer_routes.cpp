#include "coordinator/admin/topics/producer_routes.hpp"

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "coordinator/admin/topics/partition_logs.hpp"
#include "coordinator/admin/topics/topic_client.hpp"

namespace ballast {
namespace {

Json::Value partition_producers_json(const PartitionTransactions& partition) {
    Json::Value out;
    out["partition"] = partition.partition;
    out["leader"] = partition.leader < 0 ? Json::Value() : Json::Value(partition.leader);
    out["producer_ids"] =
        partition.producer_ids ? Json::Value(Json::Int64{*partition.producer_ids}) : Json::Value();
    out["open_transactions"] =
        partition.producer_ids ? Json::Value(Json::Int64{partition.open_count}) : Json::Value();
    out["transactions"] = json_array(partition.open, open_transaction_json);
    out["problem"] = partition.problem ? partition.problem->message : "";
    return out;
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
    AdminAnswer answer;
    answer.body["topic"] = name;
    answer.body["partitions"] = Json::arrayValue;
    std::vector<std::string> warnings;
    for (const auto& partition : std::span(partitions).first(tried)) {
        answer.body["partitions"].append(partition_producers_json(partition));
        if (partition.problem) {
            auto text = "the list is incomplete: " + partition.problem->message;
            if (std::ranges::count(warnings, text) == 0) {
                warnings.push_back(std::move(text));
            }
        }
    }
    answer.body["next"] = tried < partitions.size()
                              ? Json::Value(std::to_string(partitions[tried - 1].partition))
                              : Json::Value();
    answer.body["warnings"] = text_array(warnings);
    return answer;
}

}  // namespace

Json::Value open_transaction_json(const OpenTransaction& transaction) {
    Json::Value out;
    out["producer_id"] = Json::Int64{transaction.producer_id};
    out["producer_epoch"] = transaction.producer_epoch;
    out["start_offset"] = Json::Int64{transaction.start_offset};
    out["age_seconds"] =
        transaction.age ? Json::Value(Json::Int64{transaction.age->count()}) : Json::Value();
    out["transactional_id"] = transaction.transactional_id;
    out["late"] = transaction.is_late;
    return out;
}

AdminRoute producer_route() {
    using coordinator::ParameterType;
    auto row =
        admin_route("GET", "/v1/topics/{topic}/producers", get_producers, "describeTopicProducers",
                    "Counts the producer IDs of up to 100 partitions, and lists their open "
                    "transactions",
                    "TopicProducers");
    row.api.path = {{.name = "topic", .description = "The name of the topic."}};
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
