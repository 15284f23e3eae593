// The KafkaAdmin of a real cluster.
#pragma once

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/kafka_admin.hpp"

namespace ballast {

// The cluster outlives it.
class ClusterKafka final : public KafkaAdmin {
  public:
    explicit ClusterKafka(const AdminCluster& cluster)
        : cluster_(cluster), topics_(broker_agents(cluster), {}) {}

    Result<KafkaState> read(const ReadScope& scope) override;
    Result<TopicDescription> describe(const std::string& topic) override;
    Result<UserState> read_user(const document::DeclaredUser& user,
                                const std::set<std::string>& logins) override;
    Result<std::map<std::string, coordinator::GroupSettings>> read_groups(
        const std::vector<std::string>& names) override;
    guard::AclContext acl_context() override;
    Result<bool> has_client_topics() override;

    Result<void> validate(const guard::TopicCreation& change) override;
    Result<void> validate(const guard::TopicChange& change) override;
    Result<void> validate(const guard::BrokerChange& change) override;
    Result<void> validate(const guard::QuotaChange& change) override;
    Result<void> validate(const guard::GroupChange& change) override;
    Result<void> validate(const document::DeclaredUser& user) override;

    Result<void> send(const Approved<guard::TopicCreation>& change) override;
    Result<void> send(const Approved<guard::TopicChange>& change) override;
    Result<void> send(const Approved<guard::TopicDeletion>& change) override;
    Result<void> send(const Approved<guard::BrokerChange>& change) override;
    Result<void> send(const Approved<guard::GroupChange>& change) override;
    Result<void> send(const Approved<guard::AclChange>& change) override;
    Result<void> send(const Approved<guard::QuotaChange>& change) override;
    Result<void> send(const Approved<guard::UserChange>& change, const document::DeclaredUser& user,
                      const UserState& found) override;

  private:
    const AdminCluster& cluster_;
    TopicClient topics_;
    document::Document document_;  // read() loads it for the calls about users.
};

// Sends one request to the first broker that answers.
template <class T>
Result<T> ask_kafka(const AdminCluster& cluster, kafka::ApiKey key, const std::string& request,
                    Result<T> (*decode)(std::string_view),
                    std::chrono::milliseconds time = std::chrono::seconds{5}) {
    return ask_any_broker<T>(
        broker_agents(cluster),
        [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return exchange.ask(key, request, decode, limit);
        },
        time);
}

}  // namespace ballast
