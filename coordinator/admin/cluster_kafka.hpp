// The KafkaAdmin of a real cluster.
#pragma once

#include "common/cluster/revocations.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/kafka_admin.hpp"

namespace ballast {

// The cluster outlives it.
class ClusterKafka final : public KafkaAdmin {
  public:
    // Which batches get an event before they are sent, which a crash then cannot lose.
    enum class Announces : std::uint8_t { of_several, all };

    explicit ClusterKafka(const AdminCluster& cluster, Announces announces = Announces::of_several)
        : cluster_(cluster), announces_(announces), topics_(broker_agents(cluster), {}) {}

    Result<KafkaState> read(const ReadScope& scope) override;
    Result<TopicDescription> describe(const std::string& topic) override;
    void will_describe(std::vector<std::string> topics) override { expected_ = std::move(topics); }
    Result<UserState> read_user(const document::DeclaredUser& user,
                                const std::set<std::string>& logins) override;
    std::vector<Error> await_revocations(const std::vector<std::string>& users) override;
    Result<std::map<std::string, coordinator::GroupSettings>> read_groups(
        const std::vector<std::string>& names) override;
    guard::AclContext acl_context() override;
    Result<bool> has_client_topics() override;
    std::size_t most_batch_records() override;

    Outcomes validate_batch(ChangeBatch batch) override;
    Outcomes validate_groups(std::span<const guard::GroupChange> changes) override;
    Outcomes send_batch(ChangeBatch batch) override;

  private:
    const AdminCluster& cluster_;
    Announces announces_;
    TopicClient topics_;
    document::Document document_;                      // read() loads it for the calls about users.
    std::optional<std::set<std::string>> all_logins_;  // on any broker, since read()
    std::optional<Revocations> revoked_;               // since read()
    std::vector<std::string> expected_;
    std::map<std::string, TopicDescription> described_;

    template <class Change>
    Outcomes take(const std::vector<Approved<Change>>& changes, bool sends);
    Outcomes take(const std::vector<DeclaredUserChange>& users, bool sends);
    Outcomes take_batch(ChangeBatch batch, bool sends);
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
