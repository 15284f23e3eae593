#include "tests/integration/operator/keyed_records.hpp"

#include <utility>

#include "tests/integration/support/command.hpp"

namespace ballast::test {
namespace {

constexpr int kCallMilliseconds = 20'000;

bool succeeds(rd_kafka_error_t* error) {
    return kafka::Handle<rd_kafka_error_t, rd_kafka_error_destroy>(error) == nullptr;
}

}  // namespace

KeyedRecords without_tombstones(KeyedRecords records) {
    std::erase_if(records, [](const auto& record) { return !record.second; });
    return records;
}

KeyedWriter::KeyedWriter(std::string bootstrap, std::string topic)
    : bootstrap_(std::move(bootstrap)), topic_(std::move(topic)) {}

bool KeyedWriter::commit(const KeyedRecords& records) {
    for (const auto& [key, value] : records) {
        model_[key] = value;
    }
    return write(records, true);
}

bool KeyedWriter::abort(const KeyedRecords& records) {
    return write(records, false);
}

// A new producer ends the transaction of the one that failed. If that was committed after all, the
// repeat writes the same values again.
bool KeyedWriter::write(const KeyedRecords& records, bool commits) {
    return eventually(
        [&] {
            if (!try_transaction(records, commits)) {
                producer_.reset();
            }
            return producer_ != nullptr;
        },
        Seconds{180});
}

bool KeyedWriter::try_transaction(const KeyedRecords& records, bool commits) {
    if (!producer_) {
        producer_ = kafka::open_client(
                        RD_KAFKA_PRODUCER,
                        kafka::make_config(bootstrap_, {{"transactional.id", topic_}}).value())
                        .value();
        if (!succeeds(rd_kafka_init_transactions(producer_.get(), kCallMilliseconds))) {
            return false;
        }
    }
    auto* const producer = producer_.get();
    if (!succeeds(rd_kafka_begin_transaction(producer))) {
        return false;
    }
    const kafka::ClientTopic topic(rd_kafka_topic_new(producer, topic_.c_str(), nullptr));
    for (auto [key, value] : records) {
        if (rd_kafka_produce(topic.get(), 0, RD_KAFKA_MSG_F_COPY, value ? value->data() : nullptr,
                             value ? value->size() : 0, key.data(), key.size(), nullptr) != 0) {
            return false;
        }
    }
    // Without the flush, the records of an aborted transaction would never reach the log.
    return rd_kafka_flush(producer, kCallMilliseconds) == RD_KAFKA_RESP_ERR_NO_ERROR &&
           succeeds((commits ? rd_kafka_commit_transaction : rd_kafka_abort_transaction)(
               producer, kCallMilliseconds));
}

std::optional<KeyedLog> read_committed(const std::string& bootstrap, const std::string& topic) {
    const auto consumer =
        kafka::open_client(RD_KAFKA_CONSUMER,
                           kafka::make_config(bootstrap, {{"isolation.level", "read_committed"},
                                                          {"enable.partition.eof", "true"}})
                               .value())
            .value();
    const kafka::ClientTopic handle(rd_kafka_topic_new(consumer.get(), topic.c_str(), nullptr));
    if (rd_kafka_consume_start(handle.get(), 0, RD_KAFKA_OFFSET_BEGINNING) != 0) {
        return std::nullopt;
    }
    KeyedLog log;
    auto error = RD_KAFKA_RESP_ERR_NO_ERROR;
    while (error == RD_KAFKA_RESP_ERR_NO_ERROR) {
        const kafka::Handle<rd_kafka_message_t, rd_kafka_message_destroy> record(
            rd_kafka_consume(handle.get(), 0, kCallMilliseconds));
        error = record ? record->err : RD_KAFKA_RESP_ERR__TIMED_OUT;
        if (error == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
            log.end_offset = record->offset;
        } else if (error == RD_KAFKA_RESP_ERR_NO_ERROR) {
            auto& value = log.records[{static_cast<const char*>(record->key), record->key_len}];
            value.reset();
            if (record->payload != nullptr) {
                value.emplace(static_cast<const char*>(record->payload), record->len);
            }
        }
    }
    rd_kafka_consume_stop(handle.get(), 0);
    return error == RD_KAFKA_RESP_ERR__PARTITION_EOF ? std::optional(std::move(log)) : std::nullopt;
}

}  // namespace ballast::test
