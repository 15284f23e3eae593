#include "common/kafka/topic_admin.hpp"

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"
#include "common/kafka/rdkafka.hpp"

namespace ballast::kafka {

namespace {

using Queue = Handle<rd_kafka_queue_t, rd_kafka_queue_destroy>;
using Event = Handle<rd_kafka_event_t, rd_kafka_event_destroy>;
using Options = Handle<rd_kafka_AdminOptions_t, rd_kafka_AdminOptions_destroy>;
using Resource = Handle<rd_kafka_ConfigResource_t, rd_kafka_ConfigResource_destroy>;
using MetadataHandle = Handle<const rd_kafka_metadata_t, rd_kafka_metadata_destroy>;

std::vector<std::int32_t> to_ids(const std::int32_t* ids, int count) {
    return {ids, ids + count};
}

Topic to_topic(const rd_kafka_metadata_topic& source) {
    Topic topic;
    topic.error = static_cast<std::int16_t>(source.err);
    topic.name = source.topic;
    for (int i = 0; i < source.partition_cnt; ++i) {
        const auto& from = source.partitions[i];
        Partition partition;
        partition.error = static_cast<std::int16_t>(from.err);
        partition.index = from.id;
        partition.leader = from.leader;
        partition.replicas = to_ids(from.replicas, from.replica_cnt);
        partition.isr = to_ids(from.isrs, from.isr_cnt);
        topic.partitions.push_back(std::move(partition));
    }
    std::ranges::sort(topic.partitions, {}, &Partition::index);
    return topic;
}

}  // namespace

struct TopicAdmin::Impl {
    std::string bootstrap;
    std::chrono::milliseconds limit{0};
    Client client;
    Queue queue;

    std::string at(const std::string& what) const { return what + " at " + bootstrap; }
    int timeout() const { return static_cast<int>(limit.count()); }

    Result<Options> options() const {
        Options made(rd_kafka_AdminOptions_new(client.get(), RD_KAFKA_ADMIN_OP_DESCRIBECONFIGS));
        ErrorText text{};
        const auto code = rd_kafka_AdminOptions_set_request_timeout(made.get(), timeout(),
                                                                    text.data(), text.size());
        if (code != RD_KAFKA_RESP_ERR_NO_ERROR) {
            return kafka_error(code, text.data(), "setting the timeout");
        }
        return made;
    }

    // The answer to the one request in flight, checked for a failure of the request as a whole.
    Result<Event> answer(const std::string& what) const {
        // librdkafka ends the request at its own timeout, with a better message than ours.
        constexpr int kGrace = 1000;
        Event event(rd_kafka_queue_poll(queue.get(), timeout() + kGrace));
        if (!event) {
            return kafka_error(RD_KAFKA_RESP_ERR__TIMED_OUT, nullptr, what);
        }
        const auto code = rd_kafka_event_error(event.get());
        if (code != RD_KAFKA_RESP_ERR_NO_ERROR) {
            return kafka_error(code, rd_kafka_event_error_string(event.get()), what);
        }
        return event;
    }

    // Of all topics, or of one.
    Result<std::vector<Topic>> metadata(const std::string& what,
                                        rd_kafka_topic_t* topic = nullptr) const {
        const rd_kafka_metadata_t* found = nullptr;
        const auto code =
            rd_kafka_metadata(client.get(), topic == nullptr ? 1 : 0, topic, &found, timeout());
        if (code != RD_KAFKA_RESP_ERR_NO_ERROR) {
            return kafka_error(code, nullptr, what);
        }
        const MetadataHandle handle(found);
        std::vector<Topic> topics;
        for (int i = 0; i < handle->topic_cnt; ++i) {
            topics.push_back(to_topic(handle->topics[i]));
        }
        std::ranges::sort(topics, {}, &Topic::name);
        return topics;
    }

    Result<void> add_config(TopicDescription& description) const {
        const auto& topic = description.topic.name;
        const auto what = at("reading the configuration of topic '" + topic + "'");
        TRY(const auto wanted, options());
        const Resource resource(
            rd_kafka_ConfigResource_new(RD_KAFKA_RESOURCE_TOPIC, topic.c_str()));
        rd_kafka_ConfigResource_t* list = resource.get();
        rd_kafka_DescribeConfigs(client.get(), &list, 1, wanted.get(), queue.get());
        TRY(const auto event, answer(what));
        std::size_t count = 0;
        const auto* const* resources = rd_kafka_DescribeConfigs_result_resources(
            rd_kafka_event_DescribeConfigs_result(event.get()), &count);
        for (std::size_t i = 0; i < count; ++i) {
            if (const auto code = rd_kafka_ConfigResource_error(resources[i]);
                code != RD_KAFKA_RESP_ERR_NO_ERROR) {
                return kafka_error(code, rd_kafka_ConfigResource_error_string(resources[i]), what);
            }
            std::size_t entries = 0;
            const auto* const* entry = rd_kafka_ConfigResource_configs(resources[i], &entries);
            for (std::size_t j = 0; j < entries; ++j) {
                const std::string_view name = rd_kafka_ConfigEntry_name(entry[j]);
                const char* set = rd_kafka_ConfigEntry_value(entry[j]);
                const std::string value = set == nullptr ? "" : set;
                if (name == "min.insync.replicas") {
                    const auto number = parse_integer(value);
                    description.min_isr =
                        number ? std::optional(static_cast<int>(*number)) : std::nullopt;
                }
            }
        }
        return {};
    }
};

Result<TopicAdmin> TopicAdmin::open(const std::string& bootstrap, std::chrono::milliseconds limit,
                                    const ClientSettings& settings) {
    auto impl = std::make_unique<Impl>();
    impl->bootstrap = bootstrap;
    impl->limit = limit;
    TRY(auto config, make_config(bootstrap, {}, settings));
    TRY(impl->client, open_client(RD_KAFKA_PRODUCER, std::move(config)));
    impl->queue.reset(rd_kafka_queue_new(impl->client.get()));
    return TopicAdmin(std::move(impl));
}

TopicAdmin::TopicAdmin(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
TopicAdmin::~TopicAdmin() = default;
TopicAdmin::TopicAdmin(TopicAdmin&&) noexcept = default;
TopicAdmin& TopicAdmin::operator=(TopicAdmin&&) noexcept = default;

Result<Topic> TopicAdmin::read_topic(const std::string& name) {
    const auto what = impl_->at("reading topic '" + name + "'");
    const ClientTopic topic(rd_kafka_topic_new(impl_->client.get(), name.c_str(), nullptr));
    if (!topic) {
        return kafka_error(rd_kafka_last_error(), nullptr, what);
    }
    TRY(auto topics, impl_->metadata(what, topic.get()));
    if (topics.empty() || topics.front().error != 0) {
        return kafka_error(topics.empty() ? RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART
                                          : static_cast<rd_kafka_resp_err_t>(topics.front().error),
                           nullptr, what);
    }
    return std::move(topics.front());
}

Result<TopicDescription> TopicAdmin::describe_topic(const std::string& name) {
    const auto what = impl_->at("describing topic '" + name + "'");
    TRY(auto topics, impl_->metadata(what));
    const auto found = std::ranges::find(topics, name, &Topic::name);
    if (found == topics.end()) {
        // Kafka's list lacks what ACLs hide from this client; asked by its name Kafka says so.
        if (const auto named = read_topic(name);
            !named && named.error().kind == ErrorKind::refused) {
            return std::unexpected(named.error());
        }
        return kafka_error(RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART, nullptr, what);
    }
    TopicDescription description{.topic = std::move(*found)};
    const auto read = impl_->add_config(description);
    if (!read && read.error().kind != ErrorKind::timed_out) {
        return std::unexpected(read.error());
    }
    description.config_failure = read ? "" : read.error().message;
    return description;
}

}  // namespace ballast::kafka
