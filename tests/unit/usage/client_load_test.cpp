#include "coordinator/usage/client_load.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/inventory/temporary_quota.hpp"

namespace ballast::coordinator {
namespace {

using kafka::ClientQuota;
using kafka::QuotaEntity;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Pair;

const QuotaEntity kDefaultUser{{"user", std::nullopt}};
const QuotaEntity kUnusedUser{{"user", kTemporaryQuotaName}};
const QuotaEntity kUnusedClient{{"client-id", kTemporaryQuotaName}};

ClientQuota produce_quota(QuotaEntity entity, double value = 1000) {
    return {.entity = std::move(entity), .values = {{"producer_byte_rate", value}}};
}

std::vector<std::string> changed_quotas(const kafka::AlterClientQuotas& quota) {
    std::vector<std::string> names;
    for (const auto& change : quota.changes) {
        names.push_back(change.name);
    }
    return names;
}

TEST(TemporaryQuota, IsRecognizedOnlyByItsNameAndValue) {
    const auto parts = split_quotas({produce_quota(kUnusedUser, kTemporaryQuotaValue),
                                     produce_quota(kUnusedClient, kTemporaryQuotaValue),
                                     produce_quota(kDefaultUser, kTemporaryQuotaValue),
                                     produce_quota({{"user", "shop"}}, kTemporaryQuotaValue),
                                     produce_quota(kUnusedUser), produce_quota(kDefaultUser)});
    EXPECT_EQ(parts.temporary.size(), 3U);
    EXPECT_EQ(parts.real.size(), 3U);
}

TEST(TemporaryQuota, IsRemovedWithoutTheValueThatSomebodySetMeanwhile) {
    const auto parts = split_quotas(
        {{.entity = kDefaultUser,
          .values = {{"producer_byte_rate", 1000}, {"consumer_byte_rate", kTemporaryQuotaValue}}}});
    EXPECT_THAT(parts.real.at(0).values, ElementsAre(Pair("producer_byte_rate", 1000)));
    const auto removal = removal_of(parts.temporary.at(0));
    EXPECT_THAT(changed_quotas(removal), ElementsAre("consumer_byte_rate"));
    EXPECT_FALSE(removal.changes.at(0).value);
}

TEST(TemporaryQuota, AppliesToNobodyUnlessAnOldBrokerCountsByClientId) {
    using enum ClientsBy;
    const QuotaFacts stuck{.remembers_types = true, .measures_client_ids = true};
    EXPECT_EQ(plan_temporary_quota(user, {}).entity, kUnusedUser);
    EXPECT_EQ(plan_temporary_quota(user, {}).changes.size(), 3U);
    EXPECT_EQ(plan_temporary_quota(user, {.remembers_types = true}).entity, kUnusedUser);
    EXPECT_EQ(plan_temporary_quota(user, {.measures_client_ids = true}).entity, kUnusedUser);
    EXPECT_EQ(plan_temporary_quota(client_id, stuck).entity, kUnusedClient);
    EXPECT_EQ(plan_temporary_quota(user, stuck).entity, kDefaultUser);

    auto limited = stuck;
    limited.real = {{.entity = {{"ip", "10.0.0.1"}}, .values = {{"connection_creation_rate", 5}}}};
    EXPECT_EQ(plan_temporary_quota(user, limited).entity, kDefaultUser);
    limited.real = {produce_quota(kDefaultUser)};
    EXPECT_EQ(plan_temporary_quota(user, limited).entity, kUnusedUser);
    limited.real = {produce_quota({{"client-id", "report"}})};
    EXPECT_THAT(plan_temporary_quota(user, limited).changes, IsEmpty());
}

TEST(TemporaryQuota, LeavesRealValuesAndPairsAlone) {
    for (const auto& entity : {kUnusedUser, QuotaEntity{{"user", "shop"}, {"client-id", "a"}}}) {
        EXPECT_THAT(changed_quotas(
                        plan_temporary_quota(ClientsBy::user, {.real = {produce_quota(entity)}})),
                    ElementsAre("consumer_byte_rate", "request_percentage"));
    }
}

TEST(ClientBeans, AreReadWithTheirQuotedAndEncodedNames) {
    ClientReading reading;
    const auto next = add_client_page(R"({"next":"more","beans":[
        {"name":"kafka.server:type=Fetch,user=CN%3Dshop%2CO%3Da%20b%25",
         "attributes":[{"name":"byte-rate","value":5}]},
        {"name":"kafka.server:type=Fetch,user=not%20encoded%",
         "attributes":[{"name":"byte-rate","value":2}]},
        {"name":"kafka.server:client-id=\"a,user=\\\"b\\*\",type=Fetch,user=c",
         "attributes":[{"name":"byte-rate","value":7.5}]},
        {"name":"kafka.server:type=Fetch,client-id=50%25",
         "attributes":[{"name":"byte-rate","value":1}]},
        {"name":"kafka.server:type=Fetch,user=idle","attributes":[{"name":"byte-rate","value":0}]},
        {"name":"kafka.server:type=Fetch,user=new",
         "attributes":[{"name":"byte-rate","value":"NaN"}]},
        {"name":"kafka.server:type=Fetch","attributes":[{"name":"queue-size","value":3}]}]})",
                                      1, reading);
    EXPECT_EQ(next.value(), "more");
    EXPECT_EQ(reading, (ClientReading{{{"CN=shop,O=a b%", ""}, {0, 5, 0}},
                                      {{"not%20encoded%", ""}, {0, 2, 0}},
                                      {{"c", "a,user=\"b*"}, {0, 7.5, 0}},
                                      {{"", "50%25"}, {0, 1, 0}}}));
    EXPECT_FALSE(add_client_page(R"({"beans":[{"name":"a:b=c","attributes":3}]})", 0, reading));
}

TEST(ClientBeans, HaveBoundedNames) {
    ClientReading reading;
    ASSERT_TRUE(add_client_page(
        R"({"beans":[{"attributes":[{"name":"byte-rate","value":1}],"name":"a:client-id=)" +
            std::string(511, 'x') + "\u00e4\u00e4\"}]}",
        0, reading));
    EXPECT_EQ(reading.begin()->first.client_id, std::string(511, 'x') + "...");
}

TEST(ClientReadings, BeginWhenKafkasWindowIsFull) {
    using namespace std::chrono_literals;
    EXPECT_THAT(client_reading_times(15s), ElementsAre(15s));
    EXPECT_THAT(client_reading_times(30s), ElementsAre(13s, 22s, 30s));
    EXPECT_EQ(client_reading_times(300s).size(), 30U);
}

TEST(ClientTallies, AverageEachBrokerAndAddThemUp) {
    ClientTally tally(ClientsBy::user);
    tally.add("kafka-0", ClientReading{{{"shop", "a"}, {100, 0, 1}}, {{"shop", "b"}, {100, 0, 1}}});
    tally.add("kafka-0", ClientReading{{{"audit", ""}, {0, 2000, 0}}});
    tally.add("kafka-1", ClientReading{{{"shop", ""}, {50, 0, 0}}});
    tally.add("kafka-1", fail(ErrorKind::timed_out, "too slow"));
    tally.add("kafka-2", fail(ErrorKind::unreachable, "it is stopped"));
    const auto load = tally.load({}, plan_temporary_quota(ClientsBy::user, {})).value();
    ASSERT_EQ(load.rows.size(), 2U);
    EXPECT_EQ(load.rows[0].name.user, "audit");
    EXPECT_EQ(load.rows[1].rates, (ClientRates{150, 0, 1}));
    EXPECT_THAT(load.warnings, ElementsAre("the clients of kafka-2 are missing: it is stopped"));
}

TEST(ClientTallies, SayWhatTheBrokersDoNotDistinguishOrMeasure) {
    ClientTally tally(ClientsBy::user);
    tally.add("kafka-0", ClientReading{{{"", "report"}, {100, 0, 1}}});
    const auto load = tally.load({.real = {produce_quota({{"client-id", "report"}})}}, {}).value();
    EXPECT_THAT(load.is_measured, ElementsAre(true, false, true));
    EXPECT_THAT(load.warnings, ElementsAre(HasSubstr("not distinguished by user"),
                                           HasSubstr("do not measure consumer_byte_rate")));
}

TEST(ClientTallies, AreBoundedAndFailWithoutABroker) {
    ClientTally tally(ClientsBy::client_id);
    tally.add("kafka-0", fail(ErrorKind::unreachable, "it is stopped"));
    EXPECT_FALSE(tally.load({}, {}));
    ClientReading many;
    for (std::size_t i = 0; i <= ClientTally::kMostEntries; ++i) {
        many[{"", std::to_string(i)}] = {1, 1, 1};
    }
    tally.add("kafka-0", many);
    const auto load = tally.load({}, {}).value();
    EXPECT_EQ(load.rows.size(), ClientTally::kMostRows);
    EXPECT_EQ(load.total, ClientTally::kMostEntries);
    EXPECT_THAT(load.warnings, ElementsAre(HasSubstr("too many clients")));
}

}  // namespace
}  // namespace ballast::coordinator
