// GroupReader on brokers in memory, some of which are in trouble.
#include "coordinator/admin/groups/group_reader.hpp"
#include "common/base/advice.hpp"

#include <gmock/gmock.h>

#include "common/kafka/list_offsets.hpp"
#include "coordinator/admin/groups/group_changes.hpp"
#include "tests/unit/cli/record_batches.hpp"
#include "tests/unit/cli/topic_group_calls.hpp"
#include "tests/unit/coordinator_agents/fake_cluster.hpp"

namespace ballast {
namespace {

using kafka::ApiKey;
using kafka::Writer;
using test::FakeAgent;
using test::Trouble;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr std::int16_t kNotCoordinator = 16;

struct Told {
    std::string name;
    std::string state = "Empty";
    std::int16_t error = 0;
    std::int64_t committed = 5;  // in orders-0
};

// Each answer has the groups in another order.
void tell(FakeAgent& agent, const std::vector<Told>& groups) {
    auto order = groups;
    const auto put = [&](ApiKey key, const auto& write, bool with_error = false) {
        order = test::shuffled(order);
        Writer out;
        out.int32(0);
        if (with_error) {
            out.int16(0);
        }
        out.compact_elements(order, [&](const Told& group) {
            write(out, group);
            out.no_tags();
        });
        out.no_tags();
        agent.bodies[std::to_underlying(key)] = out.take();
    };
    put(
        ApiKey::list_groups,
        [](Writer& out, const Told& group) {
            out.compact_string(group.name);
            out.compact_string("consumer");
            out.compact_string(group.state);
        },
        true);
    put(ApiKey::describe_groups, [](Writer& out, const Told& group) {
        out.int16(group.error);
        out.compact_string(group.name);
        out.compact_string(group.state);
        out.compact_string("consumer");
        out.compact_string("");
        out.compact_array(0);
        out.int32(0);
    });
    put(ApiKey::offset_fetch, [](Writer& out, const Told& group) {
        out.compact_string(group.name);
        out.compact_elements(std::vector{"orders"}, [&](const char* topic) {
            out.compact_string(topic);
            out.compact_elements(std::vector{0}, [&](std::int32_t partition) {
                out.int32(partition);
                out.int64(group.committed);
                out.int32(-1);
                out.compact_nullable_string(std::nullopt);
                out.int16(0);
                out.no_tags();
            });
            out.no_tags();
        });
        out.int16(group.error);
    });
}

std::string offset_answer(std::int64_t offset) {
    Writer out;
    out.int32(0);
    out.compact_elements(std::vector{"orders"}, [&](const char* topic) {
        out.compact_string(topic);
        out.compact_elements(std::vector{0}, [&](std::int32_t partition) {
            out.int32(partition);
            out.int16(0);
            out.int64(-1);
            out.int64(offset);
            out.int32(0);
            out.no_tags();
        });
        out.no_tags();
    });
    out.no_tags();
    return out.take();
}

// Three brokers: 0 leads orders-0, 1 and 2 coordinate groups.
class GroupReaderTest : public ::testing::Test {
  protected:
    GroupReaderTest() {
        for (std::int32_t id = 0; id < 3; ++id) {
            kafka_.racks[id] = "a";
            auto agent = std::make_unique<FakeAgent>(kafka_, id);
            agents_.push_back(agent.get());
            given_.push_back(
                {.name = "kafka-" + std::to_string(id), .id = id, .api = std::move(agent)});
        }
        kafka_.topics["__consumer_offsets"] = {
            .partitions = {{{1}, {1}, {}, {}}, {{2}, {2}, {}, {}}}};
        kafka_.topics["orders"] = {.partitions = {{{0}, {0}, {}, {}}}};
        agents_[0]->responders[std::to_underlying(ApiKey::list_offsets)] =
            [this](std::string_view request) {
                // The request ends with the timestamp of its one partition, and three empty tag
                // lists.
                kafka::Reader timestamp(request.substr(request.size() - 11));
                return offset_answer(timestamp.int64() == kafka::kEarliestOffset ? log_start_ : 12);
            };
        tell(*agents_[1], {{"billing"}});
        tell(*agents_[2], {{"audit"}});
    }

    GroupReader& reader() {
        if (!reader_) {
            reader_.emplace(std::move(given_), std::chrono::milliseconds(50));
        }
        return *reader_;
    }

    std::vector<std::string> listed() {
        std::vector<std::string> names;
        for (const auto& group : reader().list({}).value()) {
            names.push_back(group.name + "@" + group.coordinator);
        }
        return names;
    }

    std::int64_t log_start_ = 0;  // orders-0 ends at 12.
    test::FakeKafka kafka_;
    std::vector<FakeAgent*> agents_;
    std::vector<BrokerAgent> given_;
    std::optional<GroupReader> reader_;
};

// It knows neither the cluster nor its topics, and would tell of no group at all.
TEST_F(GroupReaderTest, DoesNotBelieveABrokerThatHasJustStarted) {
    agents_[0]->has_just_started = true;
    EXPECT_THAT(listed(), ElementsAre("audit@kafka-2", "billing@kafka-1"));
}

TEST_F(GroupReaderTest, AsksOnlyCoordinatorsAndEachLeaderOnce) {
    const auto groups = reader().list({});
    ASSERT_TRUE(groups) << groups.error().message;
    EXPECT_THAT(listed(), ElementsAre("audit@kafka-2", "billing@kafka-1"));
    EXPECT_EQ(lag_of(groups->front()), Lag{7});
    EXPECT_THAT(reader().gaps(), IsEmpty());
    EXPECT_EQ(agents_[0]->asked[std::to_underlying(ApiKey::list_offsets)], 4)
        << "the end and the start, for two lists";
    EXPECT_EQ(agents_[0]->asked[std::to_underlying(ApiKey::list_groups)], 0);
    EXPECT_THAT(reader().names().value(), ElementsAre("billing", "audit"));
}

TEST_F(GroupReaderTest, MatchesTheGroupsOfAnAnswerByName) {
    std::vector<Told> told;
    for (int i = 0; i < 40; ++i) {
        told.push_back({.name = "group-" + std::to_string(100 + i),
                        .state = i % 3 == 0 ? "Stable" : "Empty",
                        .committed = i % 13});
    }
    tell(*agents_[1], told);
    tell(*agents_[2], {});
    const auto groups = reader().list({}).value();
    EXPECT_THAT(reader().gaps(), IsEmpty());
    ASSERT_EQ(groups.size(), told.size());
    for (std::size_t i = 0; i < told.size(); ++i) {
        EXPECT_EQ(groups[i].name, told[i].name);
        EXPECT_EQ(groups[i].state, told[i].state);
        EXPECT_EQ(lag_of(groups[i]), Lag{12 - told[i].committed});
    }
}

TEST_F(GroupReaderTest, CountsNoDeletedRecordAsLag) {
    log_start_ = 9;
    const auto groups = reader().list({}).value();
    EXPECT_EQ(lag_of(groups.front()), Lag{3});
    const auto moves =
        plan_reset(reader().brokers(), groups.front(), {}, {ResetTarget::To::latest});
    EXPECT_EQ(consequences(moves.value(), true), "3 records would be skipped");
}

TEST_F(GroupReaderTest, AResetCoversPartitionsWithoutACommittedOffset) {
    const auto group = reader().list({}).value().front();
    auto& partitions = kafka_.topics["orders"].partitions;
    partitions.push_back(partitions.front());
    const auto moves = plan_reset(reader().brokers(), group, {}, {ResetTarget::To::latest});
    // The fake leader knows only the first partition, and a reset never leaves one out.
    ASSERT_FALSE(moves);
    EXPECT_THAT(moves.error().message, HasSubstr("orders-1"));
}

TEST_F(GroupReaderTest, TellsWhoseGroupsAreMissing) {
    agents_[1]->trouble = Trouble::silent;
    EXPECT_THAT(listed(), ElementsAre("audit@kafka-2"));
    EXPECT_THAT(reader().gaps(),
                ElementsAre(HasSubstr("cannot read the groups that kafka-1 coordinates")));
    EXPECT_EQ(agents_[1]->asked.size(), 1U) << "a silent broker is asked once";
}

TEST_F(GroupReaderTest, DoesNotTakeAnUnknownEndForZero) {
    agents_[0]->trouble = Trouble::unreachable;
    const auto groups = reader().list({});
    ASSERT_TRUE(groups) << groups.error().message;
    EXPECT_EQ(lag_of(groups->front()), (Lag{.records = {}, .unknown = true}));
    EXPECT_THAT(reader().gaps(),
                ElementsAre(HasSubstr(
                    "cannot read the log end offsets of the partitions that kafka-0 leads")));
}

TEST_F(GroupReaderTest, KnowsThatGroupsMayBeWhereNobodyLeads) {
    kafka_.topics["__consumer_offsets"].partitions[0].isr.clear();
    EXPECT_THAT(listed(), ElementsAre("audit@kafka-2"));
    EXPECT_THAT(reader().gaps(), ElementsAre(HasSubstr("1 of the 2 partitions")));
    tell(*agents_[2], {{"billing", "", kNotCoordinator}});
    EXPECT_EQ(reader().describe("billing").error().kind, ErrorKind::unreachable);
}

TEST_F(GroupReaderTest, FindsNoneWhereNobodyHasCommitted) {
    kafka_.topics.erase("__consumer_offsets");
    EXPECT_THAT(listed(), IsEmpty());
    EXPECT_THAT(reader().gaps(), IsEmpty());
    EXPECT_EQ(reader().describe("billing").error().kind, ErrorKind::not_found);
}

TEST_F(GroupReaderTest, FindsAGroupAtItsCoordinatorOnly) {
    tell(*agents_[1], {{"billing", "", kNotCoordinator}});
    tell(*agents_[2], {{"billing", "Stable"}});
    const auto group = reader().describe("billing");
    ASSERT_TRUE(group) << group.error().message;
    EXPECT_EQ(group->coordinator, "kafka-2");
    EXPECT_EQ(lag_of(*group), Lag{7});

    tell(*agents_[2], {{"billing", "Dead"}});
    EXPECT_EQ(reader().describe("billing").error().kind, ErrorKind::not_found);

    tell(*agents_[2], {{"billing", "", kNotCoordinator}});
    EXPECT_EQ(reader().describe("billing").error().kind, ErrorKind::unreachable)
        << "it has one, whoever that is";
}

// Its coordinator is asked, and only it.
TEST_F(GroupReaderTest, ChangesAGroupAtItsCoordinator) {
    Writer committed;
    committed.int32(0);
    committed.compact_array(0);
    committed.no_tags();
    agents_[1]->bodies[std::to_underlying(ApiKey::offset_commit)] = committed.take();
    const auto deleted = [](std::int16_t error) {
        Writer out;
        out.int32(0);
        out.compact_array(1);
        out.compact_string("billing");
        out.int16(error);
        out.no_tags();
        out.no_tags();
        return out.take();
    };
    tell(*agents_[2], {{.name = "billing", .error = kNotCoordinator}});
    const auto group = reader().describe("billing");
    ASSERT_TRUE(group) << group.error().message;
    const auto moves = plan_reset(reader().brokers(), *group, {}, {ResetTarget::To::latest});
    ASSERT_TRUE(moves) << moves.error().message;
    EXPECT_THAT(*moves, ElementsAre(OffsetMove{"orders", 0, 5, 12}));
    EXPECT_TRUE(
        commit_offsets(reader().brokers(), *group,
                       guard::approve(offset_change(*group, *moves), {.loss = true}).value()));
    agents_[1]->bodies[std::to_underlying(ApiKey::delete_groups)] = deleted(68);
    EXPECT_THAT(
        delete_group(reader().brokers(), *group,
                     guard::approve(guard::GroupDeletion{group->name}, {.loss = true}).value())
            .error()
            .message,
        HasSubstr("the group has active members again"));
    agents_[1]->bodies[std::to_underlying(ApiKey::delete_groups)] = deleted(0);
    EXPECT_TRUE(
        delete_group(reader().brokers(), *group,
                     guard::approve(guard::GroupDeletion{group->name}, {.loss = true}).value()));
    const auto absent = plan_reset(reader().brokers(), *group, {{"absent", {}}}, {});
    EXPECT_EQ(absent.error().kind, ErrorKind::not_found);
    const auto beyond = plan_reset(reader().brokers(), *group, {{"orders", {7}}}, {});
    EXPECT_THAT(beyond.error().message,
                HasSubstr("orders has no partition 7; its partitions are 0 to 0"));
}

class GroupRoutesTest : public GroupReaderTest {
  protected:
    Result<AdminAnswer> call(const std::string& id, const std::string& body,
                             const std::map<std::string, std::string>& query = {}) {
        return test::call_with_fakes(group_routes(), agents_, id, body, query);
    }
};

TEST_F(GroupRoutesTest, DescribesOnlyTheGroupsOfAPage) {
    const auto first = call("listGroups", "", {{"limit", "1"}}).value().body;
    ASSERT_EQ(first["groups"].size(), 1U);
    EXPECT_EQ(first["next"].asString(), "audit");
    EXPECT_EQ(agents_[1]->asked[std::to_underlying(ApiKey::offset_fetch)], 0);
    const auto last = call("listGroups", "", {{"limit", "1"}, {"after", "audit"}}).value().body;
    EXPECT_EQ(last["groups"][0]["name"].asString(), "billing");
    EXPECT_EQ(last["groups"][0]["lag"].asInt(), 7);
    EXPECT_TRUE(last["next"].isNull());
    EXPECT_EQ(call("listGroups", "", {{"state", "Empty,Idle"}}).error().kind, ErrorKind::invalid);
}

TEST_F(GroupRoutesTest, CommitsAPlanOnlyWhileItIsCurrent) {
    tell(*agents_[2], {{.name = "billing", .error = kNotCoordinator}});
    const auto plan = call("planGroupReset", R"({"group":"billing","to":"latest"})").value();
    EXPECT_EQ(plan.body["partitions"][0]["to"].asInt(), 12);
    EXPECT_EQ(plan.event, "");
    const auto reset = [&](const std::string& members) {
        return call("resetGroup",
                    R"({"group":"billing","partitions":[{"topic":"orders",)" + members + "}]}");
    };
    EXPECT_EQ(reset(R"("partition":0,"from":4,"to":12)").error().code, "OFFSETS_CHANGED");
    EXPECT_EQ(reset(R"("partition":7,"to":12)").error().kind, ErrorKind::not_found);
    EXPECT_EQ(reset(R"("partition":0,"to":-1)").error().kind, ErrorKind::invalid);
    EXPECT_EQ(agents_[1]->asked[std::to_underlying(ApiKey::offset_commit)], 0);
    Writer committed;
    committed.int32(0);
    committed.compact_array(0);
    committed.no_tags();
    agents_[1]->bodies[std::to_underlying(ApiKey::offset_commit)] = committed.take();
    EXPECT_EQ(reset(R"("partition":0,"from":5,"to":99)").value().event,
              "reset the offsets of group billing in 1 partition: 7 records will be skipped");
}

TEST_F(GroupRoutesTest, SkipsNoRecordsWithoutATimestampJustBeforeTheTime) {
    tell(*agents_[2], {{.name = "billing", .error = kNotCoordinator}});
    std::map<std::int64_t, std::int64_t> timestamps;
    for (auto* const agent : agents_) {
        agent->responders[std::to_underlying(ApiKey::fetch)] = [&](std::string_view request) {
            return test::fetch_response("orders", request, timestamps);
        };
    }
    const auto plan = [&] {
        return call("planGroupReset", R"({"group":"billing","to":"timestamp","value":9})")
            .value()
            .body;
    };
    EXPECT_EQ(plan()["partitions"][0]["to"], 12);
    EXPECT_THAT(plan()["warnings"][0].asString(),
                HasSubstr("could not be read in 1 partition (orders-0)"));
    timestamps = {{0, 1}, {7, 1}, {11, 1}};
    EXPECT_EQ(plan()["partitions"][0]["to"], 12);
    EXPECT_TRUE(plan()["warnings"].empty());
    timestamps[7] = timestamps[11] = -1;
    EXPECT_EQ(plan()["partitions"][0]["to"], 7);
    EXPECT_THAT(plan()["warnings"][0].asString(), HasSubstr("reads them too"));
}

TEST_F(GroupRoutesTest, ResetsANewGroupOnlyOnRequest) {
    tell(*agents_[1], {{"new", "Dead"}});
    tell(*agents_[2], {{.name = "new", .error = kNotCoordinator}});
    const std::string reset = R"({"group":"new","to":"latest","topics":["orders"])";
    const auto refused = call("planGroupReset", reset + "}").error();
    EXPECT_EQ(refused.kind, ErrorKind::not_found);
    EXPECT_THAT(message_with_flags(refused), HasSubstr("--create"));
    const auto plan = call("planGroupReset", reset + R"(,"create":true})").value();
    EXPECT_EQ(plan.body["partitions"][0]["to"].asInt(), 12);
}

TEST_F(GroupRoutesTest, RefusesInvalidOrUnconfirmedRequests) {
    for (const auto* body :
         {R"({"group":"g"})", R"({"group":"g","to":"end"})", R"({"group":"g","to":"offset"})",
          R"({"group":"g","to":"latest","value":1})",
          R"({"group":"g","to":"latest","topics":null})",
          R"({"group":"g","to":"timestamp","value":-2})"}) {
        EXPECT_EQ(call("planGroupReset", body).error().kind, ErrorKind::invalid) << body;
    }
    EXPECT_EQ(call("resetGroup", R"({"group":"g"})").error().kind, ErrorKind::invalid);
    EXPECT_EQ(call("deleteGroup", "", {{"group", "billing"}}).error().code, "NOT_CONFIRMED");
    EXPECT_TRUE(agents_[1]->asked.empty());
}

}  // namespace
}  // namespace ballast
