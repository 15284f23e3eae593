#include "coordinator/direct/login_rights.hpp"

#include <fmt/format.h>
#include "common/base/alphanumeric.hpp"
#include "common/base/bytes.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/kafka/broker_questions.hpp"
#include "common/kafka/describe_cluster.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/agents/replica_moves.hpp"

namespace ballast::coordinator {

boost::asio::awaitable<Result<DiskUse>> read_visible_disks(agent_api::Agent& broker,
                                                           const std::set<std::string>& visible,
                                                           std::chrono::milliseconds limit) {
    constexpr std::int16_t kTopicAuthorizationFailed = 29;
    auto disks = co_await read_disk_use(broker, {}, limit);
    // Before Kafka 3.2, a refusal is an empty list.
    if (disks ? disks->directories.directories.empty()
              : disks.error().code == "CLUSTER_AUTHORIZATION_FAILED") {
        co_return fail(ErrorKind::refused,
                       "the login lacks the ACL Describe on the cluster, so it is not known "
                       "whether it sees every topic",
                       "ACL_MISSING");
    }
    if (!disks) {
        co_return disks;
    }
    // A name that nobody uses shows whether future topics will be visible. Asking creates nothing.
    const auto unused = "ballast-" + random_hex(8);
    kafka::TopicSelection asked{.names = {unused}};
    for (const auto& [topic, sizes] : disks->partitions) {
        if (!visible.contains(topic)) {
            asked.names.push_back(topic);
        }
    }
    BrokerChannel channel(broker);
    kafka::Exchange exchange(channel, "ballast");
    CO_TRY_VOID(co_await exchange.negotiate({.time = limit}));
    CO_TRY(auto metadata,
           co_await kafka::ask_metadata(exchange, std::move(asked), {.time = limit}));
    auto& hidden = metadata.topics;
    std::erase_if(
        hidden, [](const kafka::Topic& topic) { return topic.error != kTopicAuthorizationFailed; });
    if (hidden.empty()) {
        co_return disks;
    }
    std::erase_if(hidden, [&](const kafka::Topic& topic) { return topic.name == unused; });
    co_return fail(
        ErrorKind::refused,
        fmt::format("the login lacks the ACL Describe on all topics (*){}",
                    hidden.empty()
                        ? ", so Kafka may hide some"
                        : fmt::format(", and Kafka hides at least {}, such as {}",
                                      counted(hidden.size(), "topic"), hidden.front().name)),
        "ACL_MISSING");
}

boost::asio::awaitable<Result<std::string>> find_missing_acl(agent_api::Agent& broker,
                                                             std::string user,
                                                             std::chrono::milliseconds limit) {
    BrokerChannel channel(broker);
    kafka::Exchange exchange(channel, "ballast");
    CO_TRY_VOID(co_await exchange.negotiate({.time = limit}));
    CO_TRY(const bool may_alter,
           co_await exchange.ask(kafka::ApiKey::describe_cluster,
                                 kafka::encode_describe_cluster_rights(),
                                 kafka::decode_may_alter_cluster, {.time = limit}));
    co_return may_alter ? ""
                        : fmt::format(
                              "the login lacks the ACL Alter on the cluster, which moves leaders "
                              "and replicas and finalizes an upgrade; grant it with `kafka-acls.sh "
                              "--add --allow-principal User:{} --operation Alter --cluster`",
                              !user.empty() && is_alphanumeric_or(user, "._-@") ? user : "NAME");
}

}  // namespace ballast::coordinator
