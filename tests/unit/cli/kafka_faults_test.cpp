// What the group and topic commands say about failed coordinators and open transactions.
#include <gmock/gmock.h>

#include "common/base/json.hpp"
#include "coordinator/admin/groups/coordinator_checks.hpp"
#include "coordinator/admin/groups/group_reader.hpp"
#include "coordinator/cli/groups/group_output.hpp"
#include "coordinator/cli/topics/producers_command.hpp"
#include "tests/unit/cli/fake_terminal.hpp"
#include "tests/unit/cli/topic_group_calls.hpp"

namespace ballast::cli {
namespace {

using kafka::ApiKey;
using kafka::Writer;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// One broker. The group billing has read orders-0 up to a transaction that begins at offset 10.
class KafkaFaults : public ::testing::Test {
  protected:
    KafkaFaults() {
        kafka_.racks[0] = "a";
        kafka_.topics["__consumer_offsets"] = {.partitions = {{{0}, {0}, {}, {}}}};
        kafka_.topics["orders"] = {.partitions = {{{0}, {0}, {}, {}}}};
        agent_.static_setting = {"transaction.max.timeout.ms", "900000"};
        respond(ApiKey::list_groups, [](auto&, Writer& out) {
            out.int16(0);
            out.compact_array(0);
        });
        respond(ApiKey::describe_groups, [this](auto& in, Writer& out) { groups(in, out); });
        respond(ApiKey::offset_fetch, [](auto&, Writer& out) { committed(out); });
        respond(ApiKey::list_offsets, [this](auto& in, Writer& out) { offsets(in, out); });
        respond(ApiKey::describe_producers, [this](auto&, Writer& out) { producers(out); });
        respond(ApiKey::list_transactions, [this](auto&, Writer& out) { transactions(out); });
    }

    GroupReader reader() {
        std::vector<BrokerAgent> agents;
        agents.push_back(
            {.name = "kafka-0", .id = 0, .api = std::make_unique<test::BorrowedAgent>(agent_)});
        return {std::move(agents), std::chrono::seconds{5}};
    }
    Json::Value billing() {
        return test::call_with_fakes(group_routes(), {&agent_}, "describeGroup", "",
                                     {{"group", "billing"}})
            .value()
            .body;
    }
    Json::Value orders() {
        return test::call_with_fakes(topic_routes(), {&agent_}, "describeTopicProducers", "")
            .value()
            .body;
    }

    test::FakeKafka kafka_;
    test::FakeAgent agent_{kafka_, 0};
    test::FakeTerminal fake_;
    std::int16_t group_error_ = 0;
    std::int64_t stable_ = 10;
    std::chrono::minutes age_{60};
    std::string coordinated_;  // the state that the transaction coordinator reports

  private:
    void respond(ApiKey key, const std::function<void(kafka::Reader&, Writer&)>& write) {
        agent_.responders[std::to_underlying(key)] = [write](std::string_view request) {
            kafka::Reader in(request);
            Writer out;
            out.int32(0);
            write(in, out);
            out.no_tags();
            return out.take();
        };
    }
    static void of_orders(Writer& out, const std::function<void()>& write) {
        out.compact_array(1);
        out.compact_string("orders");
        out.compact_array(1);
        out.int32(0);
        write();
        out.no_tags();
        out.no_tags();
    }
    void groups(kafka::Reader& in, Writer& out) const {
        const auto names = in.compact_elements(1, [](auto& one) { return one.compact_string(); });
        out.compact_elements(names, [&](const std::string& name) {
            out.int16(group_error_);
            out.compact_string(name);
            out.compact_string(name == "billing" ? "Empty" : "Dead");
            out.compact_string("consumer");
            out.compact_string("");
            out.compact_array(0);
            out.int32(0);
            out.no_tags();
        });
    }
    static void committed(Writer& out) {
        out.compact_array(1);
        out.compact_string("billing");
        of_orders(out, [&] {
            out.int64(10);
            out.int32(-1);
            out.compact_nullable_string(std::nullopt);
            out.int16(0);
        });
        out.int16(0);
        out.no_tags();
    }
    void offsets(kafka::Reader& in, Writer& out) const {
        in.int32();
        const bool reads_committed = in.int8() == 1;
        of_orders(out, [&] {
            out.int16(0);
            out.int64(-1);
            out.int64(reads_committed ? stable_ : 311);
            out.int32(0);
        });
    }
    void producers(Writer& out) const {
        const auto written = (SystemClock().wall() - age_).time_since_epoch();
        of_orders(out, [&] {
            out.int16(0);
            out.compact_nullable_string(std::nullopt);
            out.compact_elements(std::vector{-1, 10}, [&](std::int64_t start) {
                out.int64(4232 + start);
                out.int32(0);
                out.int32(0);
                out.int64(std::chrono::floor<std::chrono::milliseconds>(written).count());
                out.int32(-1);
                out.int64(start);
                out.no_tags();
            });
        });
    }
    void transactions(Writer& out) const {
        out.int16(0);
        out.compact_array(0);
        out.compact_elements(std::vector<int>(coordinated_.empty() ? 0 : 1), [&](int) {
            out.compact_string("shop");
            out.int64(4242);
            out.compact_string(coordinated_);
            out.no_tags();
        });
    }
};

TEST(OffsetsPartition, IsComputedAsInJava) {
    EXPECT_EQ(offsets_partition_of("hello", 1'000'000'000), 99'162'322U);
    EXPECT_EQ(offsets_partition_of("polygenelubricants", 50), 0U) << "its hash is the lowest int";
    EXPECT_EQ(offsets_partition_of("\u00fc\U0001F600", 1'000'000'000),
              (0xFCU * 31 + 0xD83D) * 31 + 0xDE00);
    for (const std::size_t count : {1U, 31U, 50U, 961U}) {
        const auto names = probe_group_names(count);
        for (std::size_t i = 0; i < count; ++i) {
            ASSERT_FALSE(names[i].empty());
            EXPECT_EQ(offsets_partition_of(names[i], count), i);
        }
    }
}

TEST_F(KafkaFaults, AFailedCoordinatorMakesTheListIncomplete) {
    group_error_ = 16;
    auto groups = reader();
    EXPECT_THAT(groups.list({}).value(), IsEmpty());
    EXPECT_THAT(groups.gaps(),
                ElementsAre(AllOf(HasSubstr("incomplete"), HasSubstr("__consumer_offsets-0"),
                                  HasSubstr("kafka-0 answers NOT_COORDINATOR"))));
    EXPECT_TRUE(groups.failures().at(0).is_of_coordinator);
    EXPECT_THAT(groups.describe("billing").error().message,
                HasSubstr("stored in __consumer_offsets-0, whose leader kafka-0"));
    const auto list = test::call_with_fakes(group_routes(), {&agent_}, "listGroups", "").value();
    EXPECT_THAT(render_groups(list.body, OutputFormat::json, fake_.make()).value(),
                HasSubstr("\"complete\": false"));
}

TEST_F(KafkaFaults, ALoadingCoordinatorHasNotFailed) {
    group_error_ = 14;
    EXPECT_THAT(reader().failed_partitions().value(), IsEmpty());
}

TEST_F(KafkaFaults, ALateTransactionIsANoteAndNoWarning) {
    const auto group = billing();
    EXPECT_EQ(group["partitions"][0]["late_transaction"]["producer_id"].asInt(), 4242);
    EXPECT_TRUE(group["warnings"].empty());
    EXPECT_THAT(render_group(group, true, OutputFormat::table, fake_.make()).value(),
                AllOf(HasSubstr("holds read_committed consumers at offset 10"),
                      HasSubstr("find-hanging --topic orders")));
}

TEST_F(KafkaFaults, OtherTransactionsGetNoNote) {
    const auto has_note = [&] { return billing()["partitions"][0]["late_transaction"].isObject(); };
    coordinated_ = "Ongoing";
    EXPECT_FALSE(has_note()) << "the application writes old timestamps";
    coordinated_ = "CompleteCommit";
    EXPECT_TRUE(has_note());
    age_ = std::chrono::minutes{19};
    EXPECT_FALSE(has_note());
    stable_ = 311;
    agent_.asked.clear();
    EXPECT_FALSE(has_note());
    EXPECT_EQ(agent_.asked[std::to_underlying(ApiKey::describe_producers)], 0);
}

TEST_F(KafkaFaults, ARefusedRequestOnlyDropsTheNote) {
    agent_.unknown_keys = {std::to_underlying(ApiKey::describe_producers)};
    EXPECT_TRUE(billing()["partitions"][0]["late_transaction"].isNull());
    EXPECT_TRUE(billing()["warnings"].empty());
    EXPECT_TRUE(orders()["partitions"][0]["producer_ids"].isNull());
    EXPECT_THAT(orders()["warnings"][0].asString(),
                AllOf(HasSubstr("incomplete"), HasSubstr("not relayed")));
}

TEST_F(KafkaFaults, ProducersAreCountedAndTransactionsListed) {
    const auto topic = orders();
    EXPECT_EQ(topic["partitions"][0]["producer_ids"].asInt(), 2);
    EXPECT_EQ(topic["partitions"][0]["open_transactions"].asInt(), 1);
    EXPECT_THAT(producers_page(api::read<api::TopicProducers>(topic).value(), fake_.make()),
                ::testing::ContainsRegex("4242 +10 +1h0m +- +late"));
    stable_ = 311;
    EXPECT_EQ(orders()["partitions"][0]["open_transactions"].asInt(), 0) << "it ended meanwhile";
}

}  // namespace
}  // namespace ballast::cli
