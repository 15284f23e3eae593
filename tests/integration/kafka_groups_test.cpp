// `ballast group` on real brokers and consumers, field by field against kafka-consumer-groups.
#include <fmt/chrono.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <functional>
#include <future>
#include <thread>

#include "common/base/json.hpp"
#include "common/kafka/consumer.hpp"
#include "common/kafka/producer.hpp"
#include "tests/integration/support/frozen.hpp"
#include "tests/integration/support/kafka_admin.hpp"

namespace ballast::test {
namespace {

using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::SizeIs;
using ::testing::UnorderedElementsAreArray;
using Row = std::map<std::string, std::string>;

// 250 records into each of two partitions.
bool write(const std::string& bootstrap, const std::string& topic) {
    int written = 0;
    auto producer = kafka::Producer::open(
        {.bootstrap = bootstrap, .topic = topic},
        [&](const kafka::Delivery& delivery) { written += delivery.error.empty() ? 1 : 0; });
    for (int i = 0; producer && i < 500; ++i) {
        EXPECT_TRUE(producer->send(i % 2, "record", 0));
    }
    return producer && producer->flush(std::chrono::minutes{1}) && written == 500;
}

Json::Value ask_ballast(const TestCluster& cluster, std::vector<std::string> arguments,
                        int exit_code = 0) {
    arguments.insert(arguments.end(), {"-o", "json"});
    const auto outcome = cluster.ballast("group", std::move(arguments), Seconds{60});
    EXPECT_EQ(outcome.exit_code, exit_code) << outcome.err;
    return parse_json(outcome.out).value_or(Json::Value());
}

std::string or_dash(const Json::Value& value) {
    return value.isNull() || value.asString().empty() ? "-" : value.asString();
}

// What `group describe` says of partitions, as the rows of kafka-consumer-groups --describe.
std::vector<Row> as_group_tool(const Json::Value& group) {
    std::map<std::string, Row> members;
    for (const auto& member : group["members"]) {
        members[member["id"].asString()] = {{"HOST", "/" + member["host"].asString()},
                                            {"CLIENT-ID", member["client_id"].asString()}};
    }
    members[""] = {{"HOST", "-"}, {"CLIENT-ID", "-"}};
    std::vector<Row> rows;
    for (const auto& partition : group["partitions"]) {
        Row row = members.at(partition["member"].asString());
        row.insert({{"GROUP", group["name"].asString()},
                    {"TOPIC", partition["topic"].asString()},
                    {"PARTITION", partition["partition"].asString()},
                    {"CURRENT-OFFSET", or_dash(partition["current_offset"])},
                    {"LOG-END-OFFSET", or_dash(partition["log_end_offset"])},
                    {"LAG", or_dash(partition["lag"])},
                    {"CONSUMER-ID", or_dash(partition["member"])}});
        rows.push_back(std::move(row));
    }
    return rows;
}

// Each of the two brokers leads one partition of a topic.
const decltype(kafka::CreatableTopic::assignments) kOneEach{{0, {0, 1}}, {1, {1, 0}}};

// Commits one record of each partition, as these groups. The first time the brokers have yet to
// make the topic for it, which the tool does not wait for.
void commit_first(const TestCluster& cluster, const KafkaTools& tools, const std::string& topic,
                  const std::vector<std::string>& groups) {
    std::vector<std::string> arguments{"--reset-offsets", "--to-offset", "1",
                                       "--topic",         topic,         "--execute"};
    for (const auto& group : groups) {
        arguments.insert(arguments.end(), {"--group", group});
    }
    ASSERT_TRUE(eventually([&] {
        tools.groups(arguments);
        const auto outcome = cluster.ballast("group", {"list", "-o", "json"});
        const auto listed = parse_json(outcome.out).value_or(Json::Value())["groups"];
        return std::ranges::all_of(groups, [&](const std::string& name) {
            return std::ranges::any_of(listed,
                                       [&](const auto& one) { return one["name"] == name; });
        });
    }));
}

// Returns when each partition has its reader. Members leave when they are destroyed; static ones,
// which have an instance, stay for a while.
std::vector<kafka::Consumer> join_group(const TestCluster& cluster, const std::string& topic,
                                        const std::string& group,
                                        const std::vector<std::string>& instances) {
    std::vector<kafka::Consumer> members;
    for (const auto& instance : instances) {
        members.push_back(
            kafka::Consumer::open(
                {.bootstrap = cluster.bootstrap(), .group = group, .instance = instance})
                .value());
        EXPECT_TRUE(members.back().subscribe(topic));
    }
    EXPECT_TRUE(eventually([&] {
        for (auto& member : members) {
            member.poll(std::chrono::milliseconds{100});
        }
        const auto told = ask_ballast(cluster, {"describe", group});
        return told["state"] == "Stable" && told["members"].size() == members.size() &&
               std::ranges::none_of(told["partitions"], [](const auto& partition) {
                   return partition["member"].asString().empty();
               });
    }));
    return members;
}

TEST_F(KafkaAdmin, GroupsWithActiveConsumers) {
    ASSERT_EQ(create({.name = "watched", .assignments = kOneEach}).error, 0);
    ASSERT_TRUE(write(cluster_->bootstrap(), "watched"));
    commit_first(*cluster_, *tools_, "watched", {"active"});
    const auto readers = join_group(*cluster_, "watched", "active", {"first", "second", ""});
    const auto group = ask_ballast(*cluster_, {"describe", "active"});
    EXPECT_EQ(group["lag"].asInt(), 498);
    const auto told = tools_->groups({"--describe", "--group", "active"});
    EXPECT_THAT(told, SizeIs(2));
    EXPECT_THAT(as_group_tool(group), UnorderedElementsAreArray(told));

    const auto state = tools_->groups({"--describe", "--group", "active", "--state"});
    ASSERT_THAT(state, SizeIs(1));
    EXPECT_EQ(state[0].at("STATE"), group["state"].asString());
    EXPECT_THAT(state[0].at("COORDINATOR (ID)"),
                EndsWith("(" + group["coordinator"].asString().substr(6) + ")"));
    EXPECT_EQ(state[0].at("ASSIGNMENT-STRATEGY"), group["assignor"].asString());
    EXPECT_EQ(state[0].at("#MEMBERS"), "3");

    const auto members =
        tools_->groups({"--describe", "--group", "active", "--members", "--verbose"});
    ASSERT_THAT(members, SizeIs(3));
    for (const auto& member : group["members"]) {
        const auto same = std::ranges::find_if(members, [&](const auto& row) {
            return row.at("CONSUMER-ID") == member["id"].asString();
        });
        ASSERT_NE(same, members.end());
        EXPECT_EQ(same->at("#PARTITIONS"), member["partitions"].asString());
        EXPECT_EQ(same->at("GROUP-INSTANCE-ID"), member["instance_id"].asString());
    }
}

TEST_F(KafkaAdmin, GroupsThatNobodyReadsFor) {
    ASSERT_EQ(create({.name = "left", .assignments = kOneEach}).error, 0);
    ASSERT_TRUE(write(cluster_->bootstrap(), "left"));
    commit_first(*cluster_, *tools_, "left", {"stopped"});
    join_group(*cluster_, "left", "stopped", {""});  // and leaves
    const auto group = ask_ballast(*cluster_, {"describe", "stopped"});
    EXPECT_EQ(group["state"], "Empty");
    EXPECT_EQ(group["members"].size(), 0U);
    EXPECT_EQ(group["lag"].asInt(), 498);
    EXPECT_THAT(as_group_tool(group),
                UnorderedElementsAreArray(tools_->groups({"--describe", "--group", "stopped"})));

    const auto listed = [](std::vector<std::string> arguments) {
        arguments.insert(arguments.begin(), "list");
        std::map<std::string, std::string> groups;
        for (const auto& one : ask_ballast(*cluster_, std::move(arguments))["groups"]) {
            groups[one["name"].asString()] = one["state"].asString();
            if (one["name"] == "stopped") {
                EXPECT_EQ(one["lag"], 498);
            }
        }
        return groups;
    };
    EXPECT_TRUE(eventually([&] {  // others may be changing
        std::map<std::string, std::string> told;
        for (const auto& row : tools_->groups({"--list", "--state"})) {
            told[row.at("GROUP")] = row.at("STATE");
        }
        return told == listed({}) && told.at("stopped") == "Empty";
    }));
    EXPECT_TRUE(listed({"--state", "Empty"}).contains("stopped"));
    EXPECT_FALSE(listed({"--state", "Stable"}).contains("stopped"));
    EXPECT_TRUE(listed({"--lag-above", "497"}).contains("stopped"));
    EXPECT_FALSE(listed({"--lag-above", "498"}).contains("stopped"));
    EXPECT_THAT(cluster_->ballast("names", {"groups"}).out, HasSubstr("stopped\n"));

    const auto reset = ask_ballast(
        *cluster_, {"reset", "stopped", "--topic", "left:1", "--to-offset", "7", "--yes"});
    EXPECT_EQ(reset["partitions"][0]["to"], 7);
    EXPECT_EQ(ask_ballast(*cluster_, {"reset", "stopped", "--all-topics", "--to-latest",
                                      "--dry-run"})["partitions"]
                  .size(),
              2U);
    for (const auto& row : tools_->groups({"--describe", "--group", "stopped"})) {
        EXPECT_EQ(row.at("CURRENT-OFFSET"), row.at("PARTITION") == "1" ? "7" : "1");
    }
    EXPECT_EQ(cluster_->ballast("group", {"delete", "stopped"}).exit_code, 4) << "not confirmed";
    EXPECT_EQ(cluster_->ballast("group", {"delete", "stopped", "--yes"}).exit_code, 0);
    EXPECT_FALSE(listed({}).contains("stopped"));
    const auto absent = cluster_->ballast("group", {"describe", "absent"});
    EXPECT_EQ(absent.exit_code, 1);
    EXPECT_THAT(absent.err, HasSubstr("there is no group 'absent'"));
}

// Members must go at any moment of a rebalance. Where one waited for an answer that librdkafka no
// longer gave, each of these moments had about an even chance to meet it; the test then never
// ended.
TEST_F(KafkaAdmin, MembersGoWhileTheirGroupsRebalance) {
    ASSERT_EQ(create({.name = "busy", .assignments = kOneEach}).error, 0);
    for (const auto moment : {std::chrono::milliseconds{5000}, std::chrono::milliseconds{6500}}) {
        std::vector<kafka::Consumer> members;
        for (int group = 0; group < 30; ++group) {
            for (const auto* const instance : {"first", "second", ""}) {
                members.push_back(
                    kafka::Consumer::open({.bootstrap = cluster_->bootstrap(),
                                           .group = fmt::format("busy-{}-{}", moment, group),
                                           .instance = instance})
                        .value());
                ASSERT_TRUE(members.back().subscribe("busy"));
            }
        }
        std::this_thread::sleep_for(moment);
    }
}

// Whatever a frozen broker would know is not known, and never 0 or absent.
TEST_F(KafkaAdmin, GroupsWithAFrozenBroker) {
    ASSERT_EQ(create({.name = "halved", .assignments = kOneEach}).error, 0);
    ASSERT_TRUE(write(cluster_->bootstrap(), "halved"));
    const std::vector<std::string> names{"a", "b", "c", "d", "e", "f"};
    commit_first(*cluster_, *tools_, "halved", names);
    std::map<std::string, std::string> by_coordinator;  // a hash of the name decides
    for (const auto& name : names) {
        const auto group = ask_ballast(*cluster_, {"describe", name});
        by_coordinator[group["coordinator"].asString()] = name;
    }
    ASSERT_THAT(by_coordinator, SizeIs(2));
    {
        const Frozen frozen(cluster_->node("kafka-1")["pid"].asInt());
        // All at once: when its session runs out, the other one takes its groups over.
        const auto ask = [](std::vector<std::string> arguments) {
            return std::async(std::launch::async, ask_ballast, std::cref(*cluster_),
                              std::move(arguments), 3);
        };
        auto list = ask({"list"});
        auto served = ask({"describe", by_coordinator["kafka-0"]});
        auto unknown = ask({"describe", by_coordinator["kafka-1"]});
        const auto listed = list.get()["groups"];
        EXPECT_TRUE(std::ranges::all_of(
            listed, [](const auto& group) { return group["coordinator"] == "kafka-0"; }));
        const auto group = served.get();
        EXPECT_TRUE(group["lag"].isNull());
        EXPECT_NE(group["partitions"][1]["problem"], "") << group;
        const auto failure = unknown.get();
        EXPECT_EQ(failure["error"]["exit_code"], 3) << failure;
        EXPECT_FALSE(failure.isMember("partitions")) << failure;
    }
    EXPECT_TRUE(eventually([] { return cluster_->all_ready(); }));
}

}  // namespace
}  // namespace ballast::test
