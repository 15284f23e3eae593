// Topics through librdkafka's admin API, as clients see them, for the canary and the judge:
// synchronous, own threads inside, so never on an event loop.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/metadata.hpp"
#include "common/kafka/producer.hpp"

namespace ballast::kafka {

struct TopicDescription {
    Topic topic;
    std::optional<int> min_isr;  // min.insync.replicas in force
    std::string config_failure;  // why it is not known: brokers read it from ZooKeeper
};

// Errors of all: unreachable (no broker answered), timed_out, refused (the broker said no; code is
// Kafka's, e.g. TOPIC_AUTHORIZATION_FAILED), not_found, invalid; messages are Kafka's with a next
// step.
class TopicAdmin {
  public:
    // `bootstrap` like "127.10.2.1:9092,127.10.2.2:9092"; `limit` holds for each call.
    static Result<TopicAdmin> open(const std::string& bootstrap, std::chrono::milliseconds limit,
                                   const ClientSettings& settings = {});
    ~TopicAdmin();
    TopicAdmin(TopicAdmin&&) noexcept;
    TopicAdmin& operator=(TopicAdmin&&) noexcept;

    // Partitions only, as one broker knows them: one request, cheap enough to repeat often.
    Result<Topic> read_topic(const std::string& name);
    Result<TopicDescription> describe_topic(const std::string& name);

  private:
    struct Impl;
    explicit TopicAdmin(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

}  // namespace ballast::kafka
