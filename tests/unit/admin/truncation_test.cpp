// Truncation on two brokers in memory, and the units of topic settings.
#include <gmock/gmock.h>

#include "common/base/advice.hpp"
#include "common/base/json.hpp"
#include "common/base/setting_value.hpp"
#include "common/kafka/list_offsets.hpp"
#include "coordinator/admin/topics/topic_change.hpp"
#include "coordinator/admin/topics/truncation_by_time.hpp"
#include "tests/unit/cli/record_batches.hpp"
#include "tests/unit/cli/topic_group_calls.hpp"

namespace ballast {
namespace {

// Broker N leads partition N, which starts at offset 10.
class TruncationTest : public testing::Test {
  protected:
    TruncationTest() {
        kafka_.topics["orders"] = {.partitions = {{{0}, {0}, {}, {}}, {{1}, {1}, {}, {}}}};
        serve(first_, 0);
        serve(second_, 1);
    }

    static std::string response(int partition, const kafka::Writer& fields) {
        kafka::Writer out;
        out.int32(0);
        out.compact_array(1);
        out.compact_string("orders");
        out.compact_array(1);
        out.int32(partition);
        return out.take() + fields.bytes() + std::string(3, 0);
    }

    void serve(test::FakeAgent& agent, int id) {
        constexpr auto kDelete = std::to_underlying(kafka::ApiKey::delete_records);
        kafka_.racks[id] = "a";
        agent.changing_keys.insert(kDelete);
        agent.bodies[std::to_underlying(kafka::ApiKey::describe_log_dirs)] =
            std::string("\0\0\0\0\0\0\1\0", 8);
        agent.responders[std::to_underlying(kafka::ApiKey::list_offsets)] =
            [this, id](std::string_view request) {
                const auto which = kafka::Reader(request.substr(request.size() - 11)).int64();
                const auto at_time = id == 0 ? 30 : -1;
                kafka::Writer out;
                out.int16(0);
                out.int64(-1);
                out.int64(which == kafka::kEarliestOffset ? 10 : which < 0 ? end_ : at_time);
                out.int32(0);
                return response(id, out);
            };
        for (std::int64_t offset = 10; offset < end_; ++offset) {
            timestamps_[id][offset] = 1;
        }
        agent.responders[std::to_underlying(kafka::ApiKey::fetch)] =
            [this, id](std::string_view request) {
                return test::fetch_response("orders", request, timestamps_[id]);
            };
        agent.responders[kDelete] = [this, id](std::string_view request) {
            kafka::Reader in(request);
            kafka::read_partitions_by_topic(in, 13, [&](const std::string& /*topic*/) {
                EXPECT_EQ(in.int32(), id);
                deleted_[id] = in.int64();
            });
            kafka::Writer out;
            out.int64(deleted_[id]);
            out.int16(id == 1 ? second_error_ : std::int16_t{0});
            return response(id, out);
        };
    }

    Result<AdminAnswer> plan(const std::string& body = "{}", const std::string& topic = "orders") {
        return test::call_with_fakes(topic_routes(), {&first_, &second_}, "planTopicTruncation",
                                     body, {}, topic);
    }

    Result<AdminAnswer> apply(const Json::Value& planned) {
        Json::Value body;
        body["offsets"] = planned["offsets"];
        body["accept_effects"].append(planned["effects"][0]["id"]);
        return test::call_with_fakes(topic_routes(), {&first_, &second_}, "truncateTopic",
                                     to_json(body));
    }

    static Error error_of(const Result<AdminAnswer>& answer) {
        return answer ? Error{ErrorKind::internal, "it succeeded", {}} : answer.error();
    }

    test::FakeKafka kafka_;
    test::FakeAgent first_{kafka_, 0};
    test::FakeAgent second_{kafka_, 1};
    std::int64_t end_ = 100;
    std::int16_t second_error_ = 0;
    std::map<int, std::int64_t> deleted_;
    std::map<int, std::map<std::int64_t, std::int64_t>> timestamps_;
};

TEST_F(TruncationTest, KeepsWhatArrivesAfterThePreview) {
    const auto planned = plan(R"({"before_timestamp": 5})").value().body;
    EXPECT_TRUE(deleted_.empty());
    EXPECT_TRUE(planned["bytes"].isNull());
    end_ = 150;
    EXPECT_EQ(apply(planned).value().event,
              "truncated topic orders: deleted at most 110 records in 2 partitions");
    EXPECT_THAT(deleted_, testing::ElementsAre(testing::Pair(0, 30), testing::Pair(1, 100)));
}

TEST_F(TruncationTest, SearchesOnlyTenPartitionsInARequest) {
    constexpr auto kList = std::to_underlying(kafka::ApiKey::list_offsets);
    auto& partitions = kafka_.topics["orders"].partitions;
    partitions.assign(25, partitions.front());
    std::vector<std::size_t> sizes;
    first_.responders[kList] = [&](std::string_view request) {
        kafka::Reader in(request.substr(request.find("orders") + 6));
        std::vector<std::int32_t> numbers(sizes.emplace_back(in.compact_array(17)));
        kafka::Writer out;
        out.int32(0);
        out.compact_array(1);
        out.compact_string("orders");
        out.compact_elements(numbers, [&](std::int32_t /*unread*/) {
            out.int32(in.int32());
            in.raw(13);
            out.raw(std::string(23, 0));  // It has no error, and the offset 0.
        });
        return out.take() + std::string(2, 0);
    };
    (void)plan(R"({"before_timestamp": 5})");
    EXPECT_THAT(sizes, testing::ElementsAre(25, 25, 10, 10, 5));
}

TEST_F(TruncationTest, KeepsEverythingFromTheFirstRecordWithoutATimestamp) {
    timestamps_[0][10] = timestamps_[1][40] = timestamps_[1][99] = -1;
    const auto planned = plan(R"({"before_timestamp": 5})").value().body;
    EXPECT_THAT(to_json(planned["warnings"]),
                testing::AllOf(testing::HasSubstr(
                                   "2 partitions (orders-0 at offset 10, orders-1 at offset 40)"),
                               testing::HasSubstr("choose a partition and an offset")));
    EXPECT_EQ(planned["unchecked_records"], 0);
    EXPECT_EQ(planned["emptied_partitions"], 0);
    EXPECT_TRUE(apply(planned));
    EXPECT_THAT(deleted_, testing::ElementsAre(testing::Pair(1, 40)));
}

TEST_F(TruncationTest, LeavesAPartitionThatItHadNoTimeToRead) {
    AskedBrokers brokers({}, std::chrono::seconds{1});
    guard::Truncation change{.topic = "orders", .offsets = {{0, 30}}};
    const auto report =
        keep_records_of_unknown_age(brokers, {{0, {.start = 10, .end = 100}}}, change, {.time = {}})
            .value();
    EXPECT_THAT(change.offsets, testing::IsEmpty());
    EXPECT_EQ(report.unchecked, 0);
    EXPECT_THAT(report.warnings,
                testing::ElementsAre(testing::HasSubstr("are kept in 1 partition")));
}

TEST_F(TruncationTest, SaysWhichPartitionsBecomeEmpty) {
    const auto planned = plan(R"({"before_timestamp": 5})").value().body;
    EXPECT_EQ(planned["emptied_partitions"], 1);
    EXPECT_THAT(to_json(planned["warnings"]), testing::HasSubstr("empties 1 partition (orders-1)"));
}

TEST_F(TruncationTest, NeedsAnOffsetIfItCannotReadTheNewestRecords) {
    timestamps_[1].clear();
    EXPECT_THAT(
        message_with_flags(error_of(plan(R"({"before_timestamp": 5})"))),
        testing::AllOf(testing::HasSubstr("orders-1"), testing::HasSubstr("--before-offset")));
    EXPECT_EQ(plan(R"({"partition": 1, "before_offset": 50})").value().body["records"], 40);
}

TEST_F(TruncationTest, BindsTheConsentToTheOffsetsAndTheTopicId) {
    const auto planned = plan(R"({"partition": 1, "before_offset": 50})").value().body;
    auto changed = planned;
    changed["offsets"][0]["offset"] = 51;
    EXPECT_EQ(error_of(apply(changed)).code, "NOT_CONFIRMED");
    changed["offsets"][0]["offset"] = -1;  // Kafka would take this for the end of the log.
    EXPECT_EQ(error_of(apply(changed)).kind, ErrorKind::invalid);
    second_.on_asked = [&](std::int16_t key) {
        if (kafka::ApiKey{key} == kafka::ApiKey::describe_log_dirs) {
            kafka_.topics["orders"].id = 2;
        }
    };
    EXPECT_EQ(error_of(apply(planned)).code, "NOT_CONFIRMED");
    EXPECT_TRUE(deleted_.empty());
}

TEST_F(TruncationTest, RefusesBeforeItDeletesAnything) {
    EXPECT_EQ(error_of(plan(R"({"before_offset": 50})")).kind, ErrorKind::invalid);
    EXPECT_EQ(error_of(plan(R"({"partition": 2})")).kind, ErrorKind::not_found);
    EXPECT_EQ(error_of(plan(R"({"partition": 0, "before_offset": 101})")).code,
              "OFFSET_OUT_OF_RANGE");
    kafka_.topics["__transaction_state"] = kafka_.topics["orders"];
    EXPECT_EQ(error_of(plan("{}", "__transaction_state")).code, "INTERNAL_TOPIC");
    const auto planned = plan().value().body;
    kafka_.topics["orders"].partitions[1].isr.clear();
    EXPECT_EQ(error_of(plan()).code, "NO_LEADER");
    EXPECT_EQ(error_of(apply(planned)).code, "NO_LEADER");
    EXPECT_TRUE(deleted_.empty());
    EXPECT_EQ(plan(R"({"partition": 0})").value().body["records"], 90);
}

TEST_F(TruncationTest, DoesNotTakeANullLimitForAllRecords) {
    for (const std::string limit : {"partition", "before_offset", "before_timestamp"}) {
        const auto error = error_of(plan("{\"" + limit + "\": null}"));
        EXPECT_EQ(error.kind, ErrorKind::invalid);
        EXPECT_THAT(error.message, testing::HasSubstr(limit));
    }
}

TEST_F(TruncationTest, SaysWhatTieredAndCompactedTopicsLose) {
    const auto configure = [&](const char* key, const char* value) {
        kafka::Writer out;
        out.int32(0);
        out.compact_array(1);
        out.raw(std::string("\0\0\0\2", 4));  // no error, and the type of a topic
        out.compact_string("orders");
        out.compact_array(1);
        out.compact_string(key);
        out.compact_string(value);
        out.raw(std::string("\0\1\0\1\2\0\0\0\0", 9));  // set on the topic, without synonyms
        first_.responders[std::to_underlying(kafka::ApiKey::describe_configs)] =
            [body = out.take()](std::string_view) { return body; };
    };
    configure("remote.storage.enable", "true");
    EXPECT_THAT(plan().value().body["space"].asString(), testing::HasSubstr("only remote storage"));
    configure("cleanup.policy", "compact,delete");
    EXPECT_THAT(to_json(plan().value().body["warnings"]), testing::HasSubstr("latest value"));
    configure("cleanup.policy", "compact");
    EXPECT_EQ(error_of(plan()).code, "COMPACTED_TOPIC");
}

TEST_F(TruncationTest, ReportsAPartialResult) {
    second_error_ = 6;
    const auto error = error_of(apply(plan().value().body));
    EXPECT_TRUE(error.is_partial);
    EXPECT_EQ(error.kind, ErrorKind::unreachable);
    EXPECT_THAT(error.message, testing::HasSubstr("kafka-1 did not confirm"));
}

TEST(TopicSettingUnits, AreConvertedOnlyForTheirKindOfKey) {
    EXPECT_EQ(in_kafka_units("retention.ms", "7d"), "604800000");
    EXPECT_EQ(in_kafka_units("retention.bytes", "10GiB"), "10737418240");
    EXPECT_EQ(in_kafka_units("retention.bytes", "1.5GB"), "1500000000");
    for (const auto& [key, value] : {std::pair{"retention.ms", "-1"},
                                     {"retention.ms", "60000"},
                                     {"retention.ms", "1M"},
                                     {"retention.ms", "1.5d"},
                                     {"retention.bytes", "7d"},
                                     {"retention.bytes", "-1"},
                                     {"retention.bytes", "99999999TiB"},
                                     {"retention.bytes", ""},
                                     {"flush.messages", "1k"}}) {
        EXPECT_EQ(in_kafka_units(key, value), value) << key;
    }
}

}  // namespace
}  // namespace ballast
