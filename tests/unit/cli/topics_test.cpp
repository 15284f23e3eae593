// Topics as `ballast topic` reads and changes them.
#include "common/base/advice.hpp"
#include "coordinator/cli/topics/api_answers.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "common/kafka/wire.hpp"
#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/admin/topics/topic_json.hpp"
#include "tests/unit/cli/topic_group_calls.hpp"
#include "tests/unit/coordinator_agents/fake_cluster.hpp"

namespace ballast::cli {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::string verdict(std::int16_t error, std::optional<std::string_view> message) {
    kafka::Writer out;
    out.int32(0);
    out.compact_array(1);
    out.compact_nullable_string("orders");
    out.uuid({});
    out.int16(error);
    out.compact_nullable_string(message);
    out.no_tags();
    out.no_tags();
    return out.take();
}

// Two brokers; kafka-1 is the controller and leads orders-1.
class TopicClientTest : public ::testing::Test {
  protected:
    TopicClientTest() {
        kafka_.controller = 1;
        for (std::int32_t id = 0; id < 2; ++id) {
            kafka_.racks[id] = "a";
            auto agent = std::make_unique<test::FakeAgent>(kafka_, id);
            agents_.push_back(agent.get());
            given_.push_back(
                {.name = fmt::format("kafka-{}", id), .id = id, .api = std::move(agent)});
        }
        kafka_.topics["orders"] = {.partitions = {{{0, 1}, {0, 1}, {}, {}}, {{1, 0}, {1}, {}, {}}}};
    }

    TopicClient& client() {
        if (!client_) {
            constexpr std::chrono::milliseconds kShort{100};
            client_.emplace(std::move(given_),
                            TopicClient::Limits{.first = kShort, .each = kShort});
        }
        return *client_;
    }

    Error deletion_refused(std::int16_t code, std::optional<std::string_view> message = {}) {
        agents_[1]->bodies[std::to_underlying(kafka::ApiKey::delete_topics)] =
            verdict(code, message);
        return client()
            .remove(guard::approve(guard::TopicDeletion{"orders"}, {.loss = true}).value())
            .error();
    }

    test::FakeKafka kafka_;
    std::vector<test::FakeAgent*> agents_;
    std::vector<BrokerAgent> given_;
    std::optional<TopicClient> client_;
};

TEST_F(TopicClientTest, AsksTheControllerForChanges) {
    agents_[1]->bodies[std::to_underlying(kafka::ApiKey::delete_topics)] = verdict(0, {});
    EXPECT_TRUE(
        client().remove(guard::approve(guard::TopicDeletion{"orders"}, {.loss = true}).value()));
    EXPECT_EQ(agents_[1]->asked[std::to_underlying(kafka::ApiKey::delete_topics)], 1);
}

TEST_F(TopicClientTest, DeletesSeveralTopicsWithOneRequestAndMatchesTheResultsById) {
    constexpr std::int16_t kUnknownTopicId = 100;
    const std::vector deletions{
        guard::approve(guard::TopicDeletion{"a", kafka::Uuid::random()}, {.loss = true}).value(),
        guard::approve(guard::TopicDeletion{"b", kafka::Uuid::random()}, {.loss = true}).value()};
    kafka::Writer out;
    out.int32(0);
    out.compact_array(2);
    for (const std::size_t i : {1U, 0U}) {
        out.compact_nullable_string(std::nullopt);
        out.uuid(deletions[i]->id);
        out.int16(i == 1 ? kUnknownTopicId : std::int16_t{0});
        out.compact_nullable_string(std::nullopt);
        out.no_tags();
    }
    out.no_tags();
    agents_[1]->bodies[std::to_underlying(kafka::ApiKey::delete_topics)] = out.take();
    const auto outcomes = client().remove(deletions);
    EXPECT_TRUE(outcomes.at(0));
    ASSERT_FALSE(outcomes.at(1));
    EXPECT_THAT(outcomes[1].error().message, HasSubstr("'b'"));
    EXPECT_EQ(agents_[1]->asked[std::to_underlying(kafka::ApiKey::delete_topics)], 1);
}

TEST_F(TopicClientTest, IgnoresADeadBrokerThatKraftNamesAsTheController) {
    kafka_.is_kraft = true;
    agents_[1]->trouble = test::Trouble::unreachable;
    agents_[0]->bodies[std::to_underlying(kafka::ApiKey::delete_topics)] = verdict(0, {});
    EXPECT_TRUE(
        client().remove(guard::approve(guard::TopicDeletion{"orders"}, {.loss = true}).value()));
}

TEST_F(TopicClientTest, NeverSendsAnExcessivePartitionCount) {
    kafka::CreatableTopic topic;
    topic.name = "huge";
    topic.partitions = 100'001;
    for (const auto& result :
         {client().create(guard::approve(topic, {}).value()),
          client()
              .validate(std::array{TopicChange{.topic = "orders", .partitions_to = 999'999}})
              .front()}) {
        ASSERT_FALSE(result);
        EXPECT_EQ(result.error().code, "TOO_MANY_PARTITIONS");
    }
    EXPECT_TRUE(agents_[1]->asked.empty());
}

TEST_F(TopicClientTest, NamesTheSettingThatForbidsIt) {
    const auto error = deletion_refused(73, "Topic deletion is disabled.");
    EXPECT_EQ(error.kind, ErrorKind::refused);
    EXPECT_EQ(error.code, "TOPIC_DELETION_DISABLED");
    EXPECT_THAT(error.message, HasSubstr("delete.topic.enable is false"));
}

TEST_F(TopicClientTest, AsksAnotherBrokerWhereAnAgentIsDead) {
    agents_[0]->trouble = test::Trouble::unreachable;
    const auto topics = client().list();
    ASSERT_TRUE(topics) << topics.error().message;
    EXPECT_EQ(topics->size(), 1U);
}

TEST_F(TopicClientTest, SaysWhyNobodyAnswers) {
    for (auto* agent : agents_) {
        agent->trouble = test::Trouble::unreachable;
    }
    const auto topics = client().list();
    ASSERT_FALSE(topics);
    EXPECT_EQ(topics.error().kind, ErrorKind::unreachable);
    EXPECT_THAT(topics.error().message, HasSubstr("nothing listens"));
    EXPECT_THAT(topics.error().message, HasSubstr("ballast status"));
}

// What counts is the leader's own, whoever is asked.
TEST_F(TopicClientTest, TellsTheMinimumThatEachLeaderApplies) {
    kafka_.topics["orders"].min_isr = "broker";
    kafka_.min_isr = {{0, "1"}, {1, "3"}};
    const auto topic = client().describe("orders");
    ASSERT_TRUE(topic) << topic.error().message;
    EXPECT_EQ(topic->min_isr_of(topic->topic.partitions[0]), 1);
    EXPECT_EQ(topic->min_isr_of(topic->topic.partitions[1]), 3);
    EXPECT_EQ(topic->config_failure, "");
    kafka_.topics["orders"].min_isr = "2";
    EXPECT_EQ(client().describe("orders")->min_isr_of(topic->topic.partitions[1]), 2);
}

TEST_F(TopicClientTest, KnowsWhichTopicThereIsNot) {
    const auto topic = client().read("absent");
    ASSERT_FALSE(topic);
    EXPECT_EQ(topic.error().kind, ErrorKind::not_found);
    EXPECT_TRUE(client().wait_until_known("orders", true, std::chrono::seconds{1}));
    EXPECT_FALSE(client().wait_until_known("absent", true, std::chrono::milliseconds{60}));
}

TEST_F(TopicClientTest, DoesNotFindATopicThatIsDeletedWhileItIsDescribed) {
    for (auto* agent : agents_) {
        agent->on_asked = [&](std::int16_t key) {
            if (key == std::to_underlying(kafka::ApiKey::describe_configs)) {
                kafka_.topics.erase("orders");
            }
        };
    }
    const auto topic = client().describe("orders");
    ASSERT_FALSE(topic);
    EXPECT_EQ(topic.error().kind, ErrorKind::not_found);
}

TEST(Refusals, SayWhatKafkaSaysAndTheWayOut) {
    struct Case {
        KafkaVerdict verdict;
        Deed deed;
        ErrorKind kind;
        std::string_view says;
    };
    for (const auto& [verdict, deed, kind, says] :
         {Case{{38, "Replication factor: 3 larger than available brokers: 1."},
               Deed::create,
               ErrorKind::refused,
               "larger than available brokers: 1. (it cannot exceed the number of registered "
               "brokers); "
               "without --replication-factor, the brokers' default.replication.factor"},
          Case{{37, ""}, Deed::create, ErrorKind::invalid, "num.partitions"},
          Case{{37, ""}, Deed::alter, ErrorKind::invalid, "can only be increased"},
          Case{{44, "no"}, Deed::create, ErrorKind::refused, "no (the broker setting create.topic"},
          Case{{44, "no"}, Deed::alter, ErrorKind::refused, "no (the broker setting alter.config"},
          Case{{17, "Topic 'a.b' collides with existing topics: a_b"},
               Deed::create,
               ErrorKind::invalid,
               "x: Topic 'a.b' collides with existing topics: a_b"},
          Case{{29, ""}, Deed::remove, ErrorKind::refused, "authorizer.class.name"},
          Case{{36, "Topic 't' is marked for deletion."},
               Deed::create,
               ErrorKind::refused,
               "marked for deletion"},
          Case{{42, "odd"}, Deed::create, ErrorKind::refused, "x: odd (INVALID_REQUEST)"}}) {
        const auto error = to_error(verdict, deed, "x");
        EXPECT_EQ(error.kind, kind) << error.message;
        EXPECT_THAT(message_with_flags(error), HasSubstr(std::string(says)));
    }
}

TopicDescription with(std::map<std::string, std::string> own) {
    TopicDescription topic{.topic = {.name = "t", .partitions = {{}, {}, {}}}};
    topic.in_force = {{"retention.ms", "1000"},
                      {"retention.bytes", "-1"},
                      {"cleanup.policy", "delete"},
                      {"min.insync.replicas", "2"}};
    for (const auto& [name, value] : own) {
        topic.in_force[name] = value;
    }
    topic.config = std::move(own);
    return topic;
}

TEST(TopicChange, NamesWhatMayLoseRecords) {
    struct Case {
        std::map<std::string, std::string> own;
        std::map<std::string, std::string> config;
        std::vector<std::string> unset;
        bool loses;
    };
    for (const auto& [own, config, unset, loses] :
         {Case{{}, {{"retention.ms", "999"}}, {}, true},
          Case{{}, {{"retention.ms", "1001"}}, {}, false},
          Case{{}, {{"retention.ms", "-1"}}, {}, false},
          Case{{}, {{"retention.bytes", "5"}}, {}, true},
          Case{{}, {{"cleanup.policy", "compact"}}, {}, true},
          Case{{{"cleanup.policy", "compact,delete"}}, {{"cleanup.policy", "compact"}}, {}, false},
          Case{{}, {{"min.insync.replicas", "1"}}, {}, true},
          Case{{}, {{"unclean.leader.election.enable", "TRUE"}}, {}, true},
          Case{{}, {{"max.message.bytes", "5"}}, {}, false},
          Case{{{"retention.ms", "5000"}}, {}, {"retention.ms"}, true},
          Case{{{"max.message.bytes", "5"}}, {}, {"max.message.bytes"}, false}}) {
        const auto change = plan_change(with(own), {.config = config, .unset = unset});
        ASSERT_TRUE(change);
        EXPECT_EQ(change->settings.size(), 1U);
        EXPECT_EQ(!guard::approve(*change, {}), loses)
            << (config.empty() ? "unset" : config.begin()->first);
    }
}

TEST(TopicChange, OnlyAddsPartitions) {
    const auto more = plan_change(with({}), {.partitions = 5}).value();
    EXPECT_TRUE(more.adds_partitions());
    EXPECT_THAT(effects_of(more),
                ElementsAre(testing::Field(&guard::Effect::message,
                                           HasSubstr("changes which partition a key maps to"))));
    EXPECT_TRUE(guard::approve(more, {}));
    EXPECT_TRUE(plan_change(with({}), {.partitions = 3})->is_empty());
    EXPECT_EQ(plan_change(with({}), {.partitions = 2}).error().kind, ErrorKind::invalid);
    EXPECT_TRUE(
        plan_change(with({{"a", "1"}}), {.config = {{"a", "1"}}, .unset = {"b"}})->is_empty());
}

std::string creation_verdict(std::int16_t error, std::optional<std::string_view> message) {
    kafka::Writer out;
    out.int32(0);
    out.compact_array(1);
    out.compact_nullable_string("orders");
    out.uuid({});
    out.int16(error);
    out.compact_nullable_string(message);
    out.int32(-1);
    out.int16(-1);
    out.compact_array(0);
    out.no_tags();
    out.no_tags();
    return out.take();
}

TEST_F(TopicClientTest, CreateIfMissingToleratesOnlyAnExistingTopic) {
    const auto create = [&](std::int16_t code, std::optional<std::string_view> message) {
        agents_[1]->bodies[std::to_underlying(kafka::ApiKey::create_topics)] =
            creation_verdict(code, message);
        return test::call_with_fakes(topic_routes(), agents_, "createTopic",
                                     R"({"name":"orders","if_not_exists":true})");
    };
    EXPECT_TRUE(create(0, {}).value().body["created"].asBool());
    EXPECT_FALSE(create(36, "Topic 'orders' already exists.").value().body["created"].asBool());
    EXPECT_FALSE(create(36, "Topic 'orders' is marked for deletion.").has_value());
    EXPECT_FALSE(create(38, "Too many replicas.").has_value());
    kafka_.topics.clear();  // Kafka 2.8 says this of a topic that is being deleted, too.
    EXPECT_FALSE(create(36, "Topic 'orders' already exists.").has_value());
}

class TopicRoutesTest : public TopicClientTest {
  protected:
    Result<AdminAnswer> call(const std::string& id, const std::string& body,
                             const std::map<std::string, std::string>& query = {}) {
        return test::call_with_fakes(topic_routes(), agents_, id, body, query);
    }

    int asked(kafka::ApiKey key) { return agents_[1]->asked[std::to_underlying(key)]; }
};

TEST_F(TopicRoutesTest, DeletesOnlyTheTopicThatWasConfirmed) {
    EXPECT_EQ(call("deleteTopic", "", {{"confirm", "orders"}, {"id", "earlier"}}).error().code,
              "NOT_CONFIRMED");
    EXPECT_EQ(asked(kafka::ApiKey::delete_topics), 0);
}

TEST_F(TopicRoutesTest, ListsTopicsInPages) {
    kafka_.topics["audit"] = kafka_.topics["orders"];
    const auto first = call("listKafkaTopics", "", {{"limit", "1"}}).value().body;
    ASSERT_EQ(first["topics"].size(), 1U);
    EXPECT_EQ(first["next"].asString(), "audit");
    const auto last =
        call("listKafkaTopics", "", {{"limit", "1"}, {"after", "audit"}}).value().body;
    EXPECT_EQ(last["topics"][0]["name"].asString(), "orders");
    EXPECT_TRUE(last["next"].isNull());
}

TEST_F(TopicRoutesTest, RefusesInvalidRequestsBeforeKafkaSeesThem) {
    for (const auto* body :
         {"{}", R"({"name":"a b"})", R"({"name":".."})", R"({"name":"a","replicas":3})",
          R"({"name":"a","partitions":0})", R"({"name":"a","replication_factor":65535})",
          R"({"name":"a","config":[]})", R"({"name":"a","config":{"retention.ms":1}})"}) {
        const auto answer = call("createTopic", body);
        ASSERT_FALSE(answer.has_value()) << body;
        EXPECT_EQ(answer.error().kind, ErrorKind::invalid) << body;
    }
    EXPECT_TRUE(agents_[1]->asked.empty());
}

TEST_F(TopicRoutesTest, RecordsACreationOnlyIfItCreates) {
    auto& reply = agents_[1]->bodies[std::to_underlying(kafka::ApiKey::create_topics)];
    reply = creation_verdict(0, {});
    EXPECT_EQ(call("createTopic", R"({"name":"orders"})").value().event, "created topic orders");
    reply = creation_verdict(36, "Topic 'orders' already exists.");
    EXPECT_EQ(call("createTopic", R"({"name":"orders","if_not_exists":true})").value().event, "");
}

TEST_F(TopicRoutesTest, AltersWithPossibleLossOnlyIfAccepted) {
    // A plan that cannot count the records still names the loss.
    for (auto* agent : agents_) {
        agent->unknown_keys.insert(std::to_underlying(kafka::ApiKey::list_offsets));
    }
    kafka::Writer accepted;
    accepted.int32(0);
    accepted.compact_array(1);
    accepted.int16(0);
    accepted.compact_nullable_string(std::nullopt);
    accepted.int8(std::to_underlying(kafka::ResourceType::topic));
    accepted.compact_string("orders");
    accepted.no_tags();
    accepted.no_tags();
    constexpr auto kKey = kafka::ApiKey::incremental_alter_configs;
    agents_[1]->bodies[std::to_underlying(kKey)] = accepted.take();
    const std::string change = R"({"config":{"min.insync.replicas":"1"})";
    EXPECT_EQ(call("alterTopic", change + "}").error().code, "NOT_CONFIRMED");
    EXPECT_EQ(asked(kKey), 0);
    const auto plan = call("planTopicAlteration", change + R"(,"accept_loss":true})").value();
    EXPECT_EQ(plan.body["losses"].size(), 1U);
    EXPECT_EQ(plan.event, "");
    EXPECT_EQ(to_json(plan.body["preview"]["tables"][0]["rows"]),
              R"([["min.insync.replicas","2","1"]])");
    EXPECT_EQ(asked(kKey), 1) << "a plan only validates";
    EXPECT_EQ(call("alterTopic", change + R"(,"accept_loss":true})").value().event,
              "altered topic orders: set min.insync.replicas");
    EXPECT_EQ(asked(kKey), 3);

    kafka_.topics["orders"].partitions = {{{0, 1, 2}, {0, 1}, {}, {}}};
    const std::string higher = R"({"config":{"min.insync.replicas":"3"})";
    EXPECT_EQ(call("alterTopic", higher + "}").error().code, "NOT_CONFIRMED");
    const auto blocking = call("planTopicAlteration", higher + "}").value().body;
    EXPECT_EQ(blocking["preview"]["refusals"][0]["option"], "allow_unavailable");
    auto request = parse_json(higher + "}").value();
    request["accept_loss"] = true;
    EXPECT_EQ(call("alterTopic", to_json(request)).error().code, "NOT_CONFIRMED");
    request["allow_unavailable"] = true;
    EXPECT_TRUE(call("alterTopic", to_json(request)));
}

TEST_F(TopicRoutesTest, ShowsTheTargetReplicationFactorDuringAReassignment) {
    kafka_.topics["orders"].partitions = {{{2, 3, 0, 1}, {0, 1}, {2, 3}, {0, 1}},
                                          {{1, 0}, {1, 0}, {}, {}}};
    kafka_.topics["growing"].partitions = {{{0, 1, 2}, {0, 1}, {2}, {}}};
    const auto list = call("listKafkaTopics", "").value().body;
    EXPECT_EQ(list["topics"][0]["replication_factor"].asInt(), 3);
    EXPECT_EQ(list["topics"][1]["replication_factor"].asInt(), 2);
}

TEST_F(TopicRoutesTest, ProtectsInternalTopics) {
    for (const std::string name : {"__consumer_offsets", "__transaction_state",
                                   "__share_group_state", "__remote_log_metadata"}) {
        kafka_.topics[name] = kafka_.topics["orders"];
        const auto refusal = [&](const char* id, const char* body,
                                 const std::map<std::string, std::string>& query) {
            return test::call_with_fakes(topic_routes(), agents_, id, body, query, name).error();
        };
        for (const auto& error :
             {refusal("alterTopic", R"({"partitions":9,"accept_loss":true})", {}),
              refusal("planTopicAlteration", R"({"partitions":9})", {}),
              refusal("deleteTopic", "", {{"confirm", name}})}) {
            EXPECT_EQ(error.code, "INTERNAL_TOPIC") << name;
            EXPECT_THAT(error.advice, HasSubstr("{allow_internal}"));
        }
    }
    EXPECT_EQ(asked(kafka::ApiKey::create_partitions) + asked(kafka::ApiKey::delete_topics), 0);
}

TEST_F(TopicRoutesTest, DeletesOnlyTheConfirmedTopic) {
    constexpr auto kKey = kafka::ApiKey::delete_topics;
    agents_[1]->bodies[std::to_underlying(kKey)] = verdict(0, {});
    agents_[1]->on_asked = [&](std::int16_t key) {
        if (key == std::to_underlying(kKey)) {
            kafka_.topics.erase("orders");
        }
    };
    EXPECT_EQ(call("deleteTopic", "").error().code, "NOT_CONFIRMED");
    EXPECT_EQ(call("deleteTopic", "", {{"confirm", "audit"}}).error().code, "NOT_CONFIRMED");
    EXPECT_EQ(asked(kKey), 0);
    EXPECT_EQ(call("deleteTopic", "", {{"confirm", "orders"}}).value().event,
              "deleted topic orders");
}

}  // namespace
}  // namespace ballast::cli
