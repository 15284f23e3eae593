#include "coordinator/plan/changes/document_steps.hpp"

#include <gmock/gmock.h>

#include "common/document/brokers_listeners.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

// "9091 clear": where brokers meet. "9091 clear + 9089 tls": what else is open for them.
std::string in_words(const document::Document& document) {
    std::string out;
    for (const auto& listener : brokers_listeners(document.security)) {
        out += (out.empty() ? "" : " + ") + std::to_string(listener.port) +
               (listener.tls ? " tls" : " clear");
    }
    return out;
}

document::Document meeting(bool tls, int port = 9091, bool moves = false) {
    document::Document document;
    document.security = {
        .replication_tls = tls, .replication_port = port, .replication_moves = moves};
    return document;
}

std::vector<std::string> way(const document::Document& from, bool tls) {
    std::vector<std::string> out;
    for (const auto& next : documents_between(from, at_rest(from, meeting(tls)))) {
        out.push_back(in_words(next.document));
    }
    return out;
}

TEST(DocumentSteps, BrokersMoveOverASecondPort) {
    EXPECT_THAT(way(meeting(false), true),
                ElementsAre("9091 clear + 9089 tls", "9089 tls + 9091 clear", "9089 tls"));
    EXPECT_THAT(way(meeting(true, 9089), false),
                ElementsAre("9089 tls + 9091 clear", "9091 clear + 9089 tls", "9091 clear"));
    // A cluster that had TLS from its first start on.
    EXPECT_THAT(way(meeting(true), false),
                ElementsAre("9091 tls + 9089 clear", "9089 clear + 9091 tls", "9089 clear"));
    EXPECT_THAT(way(meeting(false, 9089), true),
                ElementsAre("9089 clear + 9091 tls", "9091 tls + 9089 clear", "9091 tls"));
    EXPECT_THAT(way(meeting(true, 9089), true), ElementsAre("9089 tls")) << "nothing changes";
}

TEST(DocumentSteps, GoOnOrBackFromWhereTheyEnded) {
    EXPECT_THAT(way(meeting(false, 9091, true), true),
                ElementsAre("9089 tls + 9091 clear", "9089 tls"));
    EXPECT_THAT(way(meeting(false, 9091, true), false), ElementsAre("9091 clear"));
    EXPECT_THAT(way(meeting(true, 9089, true), true), ElementsAre("9089 tls"));
    EXPECT_THAT(way(meeting(true, 9089, true), false),
                ElementsAre("9091 clear + 9089 tls", "9091 clear"));
}

// Any two that run side by side reach each other: each finds the other's port where it looks, with
// the same protection.
TEST(DocumentSteps, NeighboursReachOneAnother) {
    const auto reaches = [](const document::Document& one, const document::Document& other) {
        const auto meets = brokers_listeners(one.security).front();
        return std::ranges::any_of(brokers_listeners(other.security), [&](const auto& open) {
            return open.port == meets.port && open.tls == meets.tls && open.name == meets.name;
        });
    };
    for (const bool tls : {false, true}) {
        for (const int port : {9091, 9089}) {
            for (const bool moves : {false, true}) {
                for (const bool wanted : {false, true}) {
                    auto before = meeting(tls, port, moves);
                    for (const auto& [next, what] :
                         documents_between(before, at_rest(before, meeting(wanted)))) {
                        EXPECT_TRUE(reaches(before, next)) << in_words(next);
                        EXPECT_TRUE(reaches(next, before)) << in_words(next);
                        before = next;
                    }
                    EXPECT_EQ(before.security.replication_tls, wanted);
                    EXPECT_FALSE(before.security.replication_moves);
                }
            }
        }
    }
}

document::Document with_zookeeper(bool tls, bool moves = false) {
    document::Document document;
    document.security = {.zookeeper_tls = tls, .zookeeper_moves = moves};
    return document;
}

TEST(DocumentSteps, ZooKeeperTakesBothOnTheWay) {
    const auto way_to = [](const document::Document& from, bool tls) {
        std::vector<std::string> out;
        for (const auto& [next, what] :
             documents_between(from, at_rest(from, with_zookeeper(tls)))) {
            const auto& security = next.security;
            out.push_back(std::string(security.zookeeper_tls ? "tls" : "clear") +
                          (security.zookeeper_moves ? ", takes both" : ""));
        }
        return out;
    };
    EXPECT_THAT(way_to(with_zookeeper(false), true),
                ElementsAre("clear, takes both", "tls, takes both", "tls"));
    EXPECT_THAT(way_to(with_zookeeper(true), false),
                ElementsAre("tls, takes both", "clear, takes both", "clear"));
    EXPECT_THAT(way_to(with_zookeeper(false, true), true), ElementsAre("tls, takes both", "tls"));
    EXPECT_THAT(way_to(with_zookeeper(false, true), false), ElementsAre("clear"));
    EXPECT_THAT(way_to(with_zookeeper(true), true), ElementsAre("tls")) << "nothing changes";
}

TEST(DocumentSteps, AllElseChangesWithTheFirst) {
    auto wanted = meeting(true);
    wanted.kafka.config["num.io.threads"] = "9";
    const auto steps = documents_between({}, at_rest({}, wanted));
    ASSERT_EQ(steps.size(), 3U);
    EXPECT_EQ(steps.front().document.kafka.config.at("num.io.threads"), "9");
    EXPECT_EQ(steps.front().what, "brokers open port 9089 for inter-broker communication");
    EXPECT_EQ(steps.back().what, "brokers close port 9091");
    wanted.security = {};
    const auto alone = documents_between({}, at_rest({}, wanted));
    ASSERT_EQ(alone.size(), 1U);
    EXPECT_THAT(alone.front().what, IsEmpty());
}

TEST(DocumentSteps, KnowsWhatChangesInSteps) {
    document::Document other;
    other.kafka.replicas = 5;
    EXPECT_FALSE(change_in_steps({}, other));
    EXPECT_TRUE(change_in_steps({}, meeting(false, 9091, true)));
}

TEST(AuthorizationSteps, ExposeANewListenerOnlyWhenTheAuthorizerDenies) {
    document::Document wanted{.authorization = {.is_on = true}};
    wanted.kafka.listeners = {
        {.name = "outside", .port = 9094, .type = "name", .advertised = "b{id}.example.com:9094"}};
    const auto steps = documents_between({}, wanted);
    ASSERT_EQ(steps.size(), 2U);
    EXPECT_TRUE(steps[0].document.kafka.listeners.empty());
    EXPECT_EQ(document::revision(steps[1].document), document::revision(wanted));
}

}  // namespace
}  // namespace ballast::coordinator
