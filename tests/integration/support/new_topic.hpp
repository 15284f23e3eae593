// Creates a topic through librdkafka, as any client would.
#pragma once

#include <chrono>
#include <map>
#include <string>

#include "common/kafka/rdkafka.hpp"

namespace ballast::test {

struct NewTopic {
    std::string name;
    int partitions = -1;          // -1: the broker's num.partitions
    int replication_factor = -1;  // -1: the broker's default.replication.factor
    std::map<std::string, std::string> config;
};

// Keeps its connections between attempts.
class TopicCreator {
  public:
    // `limit` holds for each request.
    static Result<TopicCreator> open(const std::string& bootstrap,
                                     std::chrono::milliseconds limit) {
        TRY(auto config, kafka::make_config(bootstrap, {}));
        TopicCreator creator;
        TRY(creator.client_, kafka::open_client(RD_KAFKA_PRODUCER, std::move(config)));
        creator.timeout_ = static_cast<int>(limit.count());
        return creator;
    }

    // The code of an error is Kafka's, such as TOPIC_ALREADY_EXISTS.
    Result<void> create_topic(const NewTopic& topic) {
        using kafka::Handle;
        const auto what = "creating topic '" + topic.name + "'";
        kafka::ErrorText text{};
        const Handle<rd_kafka_NewTopic_t, rd_kafka_NewTopic_destroy> made(
            rd_kafka_NewTopic_new(topic.name.c_str(), topic.partitions, topic.replication_factor,
                                  text.data(), text.size()));
        if (!made) {
            return kafka::kafka_error(RD_KAFKA_RESP_ERR__INVALID_ARG, text.data(), what);
        }
        for (const auto& [key, value] : topic.config) {
            rd_kafka_NewTopic_set_config(made.get(), key.c_str(), value.c_str());
        }
        // Without a broker the next request would wait for a controller to its end.
        const kafka::ClientTopic named(
            rd_kafka_topic_new(client_.get(), topic.name.c_str(), nullptr));
        const rd_kafka_metadata_t* metadata = nullptr;
        if (const auto code = rd_kafka_metadata(client_.get(), 0, named.get(), &metadata, timeout_);
            code != RD_KAFKA_RESP_ERR_NO_ERROR) {
            return kafka::kafka_error(code, nullptr, what);
        }
        rd_kafka_metadata_destroy(metadata);

        const Handle<rd_kafka_AdminOptions_t, rd_kafka_AdminOptions_destroy> options(
            rd_kafka_AdminOptions_new(client_.get(), RD_KAFKA_ADMIN_OP_CREATETOPICS));
        rd_kafka_AdminOptions_set_request_timeout(options.get(), timeout_, text.data(),
                                                  text.size());
        // The broker answers before we give up, and says what it has not done yet.
        rd_kafka_AdminOptions_set_operation_timeout(options.get(), timeout_ * 2 / 3, text.data(),
                                                    text.size());
        const Handle<rd_kafka_queue_t, rd_kafka_queue_destroy> queue(
            rd_kafka_queue_new(client_.get()));
        rd_kafka_NewTopic_t* list = made.get();
        rd_kafka_CreateTopics(client_.get(), &list, 1, options.get(), queue.get());
        const Handle<rd_kafka_event_t, rd_kafka_event_destroy> event(
            rd_kafka_queue_poll(queue.get(), timeout_ + 1000));
        if (!event) {
            return kafka::kafka_error(RD_KAFKA_RESP_ERR__TIMED_OUT, nullptr, what);
        }
        if (const auto code = rd_kafka_event_error(event.get());
            code != RD_KAFKA_RESP_ERR_NO_ERROR) {
            return kafka::kafka_error(code, rd_kafka_event_error_string(event.get()), what);
        }
        std::size_t count = 0;
        const auto* const* topics = rd_kafka_CreateTopics_result_topics(
            rd_kafka_event_CreateTopics_result(event.get()), &count);
        for (std::size_t i = 0; i < count; ++i) {
            if (const auto code = rd_kafka_topic_result_error(topics[i]);
                code != RD_KAFKA_RESP_ERR_NO_ERROR) {
                return kafka::kafka_error(code, rd_kafka_topic_result_error_string(topics[i]),
                                          what);
            }
        }
        return {};
    }

  private:
    kafka::Client client_;
    int timeout_ = 0;
};

}  // namespace ballast::test
