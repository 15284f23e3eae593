// A cluster's topics: read and changed by way of the brokers' agents, who are its super users.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "common/base/outcomes.hpp"
#include "common/base/result.hpp"
#include "common/kafka/create_topics.hpp"
#include "common/kafka/describe_configs.hpp"
#include "common/kafka/incremental_alter_configs.hpp"
#include "common/kafka/metadata.hpp"
#include "common/kafka/replication_factors.hpp"
#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/admin/topics/refusals.hpp"
#include "coordinator/guard/requests.hpp"

namespace ballast {

struct TopicDescription {
    kafka::Topic topic;
    std::map<std::string, std::string> config;    // set on the topic, defaults left out
    std::map<std::string, std::string> in_force;  // all, with the defaults
    // min.insync.replicas in force, by the broker that leads partitions of it and applies it.
    std::map<std::int32_t, int> min_isr;
    std::string config_failure;                     // why not all of these two is known
    bool has_eligible_leaders = false;              // The cluster has this feature.
    std::vector<kafka::ConfigEntry> settings = {};  // This is `in_force` with the sources.

    // Empty: not known.
    std::optional<int> min_isr_of(const kafka::Partition& partition) const;
};

// Used on one thread; its calls block. Errors of all: unreachable (no broker answered), timed_out
// (a change may still be made), refused, not_found, invalid, as to_error() says.
class TopicClient {
  public:
    struct Limits {
        std::chrono::milliseconds first{2'000};  // after which a slow broker is passed over
        std::chrono::milliseconds each{15'000};  // of every other request
    };

    TopicClient(std::vector<BrokerAgent> brokers, Limits limits)
        : brokers_(std::move(brokers), limits.first), limits_(limits) {}

    // By name.
    Result<std::vector<kafka::Topic>> list();
    Result<kafka::Topic> read(const std::string& name);
    Result<TopicDescription> describe(const std::string& name);
    // Leaves out min_isr, and the topics that cannot be read.
    Result<std::map<std::string, TopicDescription>> describe_all(
        const std::vector<std::string>& names);
    // As kafka::ask_target_factors(), from the controller.
    Result<kafka::ReplicationFactors> target_factors(std::span<const kafka::Topic> topics);

    // Refuses a max.message.bytes that no request to the brokers can carry. If their limit cannot
    // be read, it refuses nothing.
    Result<void> check_message_limit(const std::string& topic, std::string_view value);
    Result<void> check_message_limit(const guard::TopicCreation& topic);
    // A limit may always be lowered.
    Result<void> check_message_limit(const guard::TopicChange& wanted);

    // These return the refusal that each change would get. A batch has a topic only once.
    Outcomes validate(std::span<const guard::TopicCreation> topics);
    Outcomes validate(std::span<const guard::TopicChange> wanted);
    Result<void> validate(const guard::TopicCreation& topic) {
        return validate(std::span(&topic, 1)).front();
    }

    Outcomes create(std::span<const guard::Approved<guard::TopicCreation>> topics);
    Outcomes alter(std::span<const guard::Approved<guard::TopicChange>> wanted);
    Result<void> create(const guard::Approved<guard::TopicCreation>& topic) {
        return create(std::span(&topic, 1)).front();
    }
    Result<void> alter(const guard::Approved<guard::TopicChange>& wanted) {
        return alter(std::span(&wanted, 1)).front();
    }
    Outcomes remove(std::span<const guard::Approved<guard::TopicDeletion>> deletions);
    Result<void> remove(const guard::Approved<guard::TopicDeletion>& deletion);

    // Until each broker that answers lists the topic, with a leader for every partition, or none of
    // them does (not `wanted`). False: not within `patience`.
    bool wait_until_known(const std::string& name, bool wanted, std::chrono::milliseconds patience);

    // Allows further requests about a topic that was read.
    AskedBrokers& brokers() { return brokers_; }

  private:
    using Verdicts = std::map<std::string, KafkaVerdict>;  // by topic
    using Request =
        std::function<boost::asio::awaitable<Result<Verdicts>>(kafka::Exchange&, kafka::CallLimit)>;

    AskedBrokers brokers_;
    Limits limits_;
    AskedBrokers::List reached_;
    std::optional<std::int64_t> request_limit_;

    // It answers before we give up, and says what it has not done yet.
    std::chrono::milliseconds for_broker() const { return limits_.each * 2 / 3; }
    Result<void> reach();
    AskedBrokers::List greet(const AskedBrokers::List& brokers);
    Result<kafka::Metadata> metadata(const kafka::TopicSelection& topics);
    Result<AskedBroker*> controller();
    // Asks the controller, and the next one where it moves.
    Result<Verdicts> ask_controller(const Request& request);
    Outcomes change(Deed deed, const std::vector<std::string>& topics, const Request& request);
    // An element is a change, or its approval.
    template <class Element, class Encode>
    Outcomes ask_to_create(std::span<const Element> topics, Encode encode);
    template <class Element, class Encode>
    Outcomes ask_to_alter(std::span<const Element> wanted, Encode encode, bool applies);
    std::optional<std::int64_t> request_limit();
    Result<void> add_config(TopicDescription& description);
};

}  // namespace ballast
