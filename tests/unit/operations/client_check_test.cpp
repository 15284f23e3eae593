// Changes that make client requests fail, on a simulated cluster whose agents read every 5 s.
#include "coordinator/operations/clients/client_check.hpp"

#include <json/value.h>

#include <functional>

#include "common/agent_api/symptoms.hpp"
#include "common/base/json.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/plan/health/client_errors.hpp"
#include "tests/unit/operations/roll_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using agent_api::ClientError;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;
using Rises = std::vector<ClientError>;  // with the count of one reading

const BrokerSettings kStrict{{"log.message.timestamp.before.max.ms", "0"}};
const Rises kRejected{{"Produce", "INVALID_TIMESTAMP", "", "", 20},
                      {"Produce", agent_api::kRequestFailed, "orders", "", 20}};

class ClientsOfAChange : public Roll {
  protected:
    // What a broker answers, given whether it has the change.
    std::function<Rises(const std::string& broker, bool is_changed)> traffic =
        [](const std::string&, bool is_changed) { return is_changed ? kRejected : Rises(); };
    std::vector<agent_api::Symptom> symptoms_of_changed;
    bool is_readable = true;
    int seconds = 0;

    struct Counted {
        int life = 0;
        std::int64_t reading = 0;
        std::map<std::string, ClientError> errors;
    };
    std::map<std::string, Counted> counted;

    WallTime wall() const { return WallTime{} + std::chrono::seconds{seconds}; }
    const Operation& last() const { return book.all().back(); }

    void count(const std::string& name, Counted& own) {
        const auto& broker = cluster.nodes.at(name);
        ++own.reading;
        for (auto& [key, error] : own.errors) {
            error.quiet += std::chrono::seconds{5};
        }
        for (const auto& rise :
             traffic(name, broker.revision == "new" || !broker.overrides.empty() ||
                               broker.settings == kStrict)) {
            auto& error = own.errors.try_emplace(error_key(rise), rise).first->second;
            error.count = error.recent += rise.count;
            error.quiet = {};
        }
    }

    ClusterView observed() {
        auto view = cluster.view();
        for (auto& seen : view.nodes) {
            if (seen.role != Role::kafka || seen.state != "SERVING") {
                continue;
            }
            auto& own = counted[seen.name];
            if (const int life = cluster.nodes.at(seen.name).life; own.life != life) {
                own = {.life = life};
            }
            if ((seconds + seen.id) % 5 == 0) {
                count(seen.name, own);
            }
            agent_api::ClientErrors clients{.reading = own.reading};
            for (const auto& [key, error] : own.errors) {
                clients.errors.push_back(error);
            }
            if (own.reading > 0 && (is_readable || own.life == 1)) {
                seen.symptoms = std::make_shared<const agent_api::Symptoms>(agent_api::Symptoms{
                    .found = own.life > 1 ? symptoms_of_changed : std::vector<agent_api::Symptom>(),
                    .clients = clients});
            }
        }
        return view;
    }

    void pass(int time) {
        for (; time > 0; --time, ++seconds) {
            const auto view = observed();
            if (auto* const operation = book.worker();
                operation != nullptr && acts(operation->state)) {
                step = advance(*operation, runtime, {view, epoch, cluster.now, wall()});
                for (const auto& order : step.orders) {
                    note_answer(runtime, order, cluster.obey(order, epoch));
                }
                EXPECT_EQ(read_operation(to_json(to_json_value(*operation))).value().clients,
                          operation->clients);
            } else {
                runtime.rest();
            }
            cluster.pass();
        }
    }

    void start(OperationKind kind, SettingsRollout rollout = {}, bool allows = false) {
        pass(30);
        const bool is_dynamic = kind == OperationKind::settings;
        ASSERT_TRUE(
            book.begin({.work = {.kind = kind,
                                 .options = {.nodes = {"kafka-0", "kafka-1", "kafka-2", "kafka-3"},
                                             .allow_client_errors = allows},
                                 .document = {.revision = "new",
                                              .text = "new",
                                              .before = "old",
                                              .settings = is_dynamic ? kStrict : BrokerSettings(),
                                              .rollout = std::move(rollout)}},
                        .progress_deadline = std::chrono::seconds{30}},
                       observed(), wall()));
    }
    void try_settings(bool is_protective = false, bool allows = false) {
        start(OperationKind::settings,
              {.trial_node = "kafka-1",
               .tried = kStrict,
               .previous = {{kStrict[0].name, std::nullopt}},
               .is_protective = is_protective},
              allows);
        pass(60);
    }
    void steer(OperationEvent event) { ASSERT_TRUE(book.steer(last().id, event, "test", wall())); }
};

TEST_F(ClientsOfAChange, TakeItsTrialBackEveryTime) {
    for (int attempt = 0; attempt < 3; ++attempt) {
        try_settings();
        EXPECT_EQ(last().state, OperationState::cancelled);
        EXPECT_EQ(last().code, "CLIENT_ERRORS");
        EXPECT_THAT(last().message,
                    ::testing::ContainsRegex("INVALID_TIMESTAMP on kafka-1.*orders"));
        EXPECT_THAT(cluster.nodes.at("kafka-1").overrides, IsEmpty());
        EXPECT_THAT(cluster.nodes.at("kafka-2").settings, IsEmpty());
    }
    try_settings(false, true);
    EXPECT_EQ(last().state, OperationState::done);
}

TEST_F(ClientsOfAChange, TakeBackWhatAllBrokersGotAtOnce) {
    const BrokerSettings earlier{{kStrict[0].name, std::nullopt}};
    start(OperationKind::settings, {.previous = earlier});
    pass(60);
    EXPECT_EQ(last().code, "CLIENT_ERRORS");
    EXPECT_EQ(cluster.nodes.at("kafka-2").settings, earlier);
}

TEST_F(ClientsOfAChange, OnlyHaltOneThatProtectsRecords) {
    try_settings(true);
    ASSERT_EQ(last().state, OperationState::halted);
    EXPECT_EQ(cluster.nodes.at("kafka-1").overrides, kStrict);
    EXPECT_THAT(cluster.nodes.at("kafka-2").settings, IsEmpty());
    steer(OperationEvent::resume);
    pass(60);
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_EQ(cluster.nodes.at("kafka-2").settings, kStrict);
}

TEST_F(ClientsOfAChange, AreNotAcceptedByACancelAfterTheHalt) {
    start(OperationKind::settings,
          {.previous = {{kStrict[0].name, std::nullopt}}, .is_protective = true});
    pass(60);
    ASSERT_EQ(last().state, OperationState::halted);
    steer(OperationEvent::cancel);
    pass(60);
    EXPECT_TRUE(is_over(last().state));
    EXPECT_THAT(last().clients.accepted, IsEmpty());
}

TEST_F(ClientsOfAChange, HaltARollingOneAfterOneBrokerWheneverTheCoordinatorRestarts) {
    for (int restart = 0; restart < 30; ++restart) {
        cluster = SmallCluster(4, 3, kTwoPairs);
        book = OperationBook();
        counted.clear();
        start(OperationKind::apply);
        pass(restart);
        runtime = {};
        pass(120);
        ASSERT_EQ(last().state, OperationState::halted) << restart;
        ASSERT_THAT(cluster.restarted, SizeIs(1));
    }
    EXPECT_THAT(last().message, HasSubstr("ballast operations resume apply-1"));
    steer(OperationEvent::resume);
    pass(300);
    EXPECT_EQ(last().state, OperationState::done);
}

TEST_F(ClientsOfAChange, AreNoExcuseForItsSecondAttempt) {
    start(OperationKind::apply);
    pass(120);
    steer(OperationEvent::cancel);
    pass(3600);
    start(OperationKind::apply);
    pass(120);
    EXPECT_EQ(last().state, OperationState::halted);
    EXPECT_THAT(cluster.restarted, SizeIs(2));
}

TEST_F(ClientsOfAChange, CountForATopicThatWorkedBefore) {
    traffic = [](const std::string& broker, bool is_changed) {
        Rises rises = is_changed ? kRejected : Rises();
        if (broker == "kafka-3") {
            rises = {kRejected[0], {"Produce", agent_api::kRequestFailed, "legacy", "", 20}};
        }
        return rises;
    };
    try_settings();
    EXPECT_EQ(last().code, "CLIENT_ERRORS");
}

TEST_F(ClientsOfAChange, CountOnEveryBroker) {
    for (const std::string affected : {"kafka-0", "kafka-1", "kafka-2", "kafka-3"}) {
        for (const bool is_dynamic : {true, false}) {
            cluster = SmallCluster(4, 3, kTwoPairs);
            book = OperationBook();
            counted.clear();
            traffic = [&](const std::string& broker, bool is_changed) {
                return is_changed && broker == affected ? kRejected : Rises();
            };
            is_dynamic ? try_settings() : start(OperationKind::apply);
            pass(300);
            EXPECT_EQ(last().code, "CLIENT_ERRORS") << affected;
            EXPECT_NE(cluster.nodes.at(affected).settings, kStrict);
        }
    }
}

TEST_F(ClientsOfAChange, AreNotHiddenByOneThatIsAlwaysDenied) {
    traffic = [](const std::string&, bool is_changed) {
        const auto* const error = "TOPIC_AUTHORIZATION_FAILED";
        Rises rises{{"Metadata", error, "", "", 5}};
        for (const auto* const user : {"User:old", is_changed ? "User:shop" : "User:old"}) {
            rises.push_back(
                {.error = error, .count = 2, .rejection = {{"", user, "READ", "TOPIC", "t"}}});
        }
        return rises;
    };
    start(OperationKind::apply);
    pass(120);
    EXPECT_THAT(last().message, HasSubstr("times: User:shop for READ on t)"));
    EXPECT_THAT(cluster.restarted, SizeIs(1));
}

TEST_F(ClientsOfAChange, ThatGoOnFailingWithoutItAreNotHeldAgainstTheNextOne) {
    try_settings();
    traffic = [](const std::string&, bool) { return kRejected; };
    try_settings();
    EXPECT_EQ(last().state, OperationState::done) << last().message;
}

TEST_F(ClientsOfAChange, StopNothingForErrorsThatItHasNotCaused) {
    const auto always = [](const Rises& rises) {
        return [=](const std::string&, bool is_changed) { return is_changed ? rises : Rises(); };
    };
    const auto has_begun = [this] { return !book.all().empty(); };
    const std::map<std::string, decltype(traffic)> cases{
        {"a client that moves to the changed broker",
         [&](const std::string& broker, bool is_changed) {
             return is_changed || (broker == "kafka-3" && !has_begun()) ? kRejected : Rises();
         }},
        {"a new client on all brokers",
         [&](const std::string&, bool) { return has_begun() ? kRejected : Rises(); }},
        {"a new client on two brokers",
         [&](const std::string& broker, bool is_changed) {
             return is_changed || (broker == "kafka-0" && has_begun()) ? kRejected : Rises();
         }},
        {"leader changes", always({{"Produce", "NOT_LEADER_OR_FOLLOWER", "", "", 999}})},
        {"retries after them", always({{"Produce", "OUT_OF_ORDER_SEQUENCE_NUMBER", "", "", 99},
                                       {"Produce", agent_api::kRequestFailed, "orders", "", 99}})}};
    for (const auto& [name, answers] : cases) {
        for (const bool is_dynamic : {true, false}) {
            cluster = SmallCluster(4, 3, kTwoPairs);
            book = OperationBook();
            counted.clear();
            traffic = answers;
            is_dynamic ? try_settings() : start(OperationKind::apply);
            pass(300);
            EXPECT_EQ(last().state, OperationState::done) << name << ": " << last().message;
        }
    }
}

TEST_F(ClientsOfAChange, CountIfTheyCannotConnect) {
    traffic = [](const std::string&, bool) { return Rises(); };
    symptoms_of_changed = {
        {.code = agent_api::kConnectionLimitReached, .severity = agent_api::kCritical}};
    start(OperationKind::apply);
    pass(120);
    EXPECT_THAT(last().message, HasSubstr("has reached a connection limit"));
    EXPECT_THAT(cluster.restarted, SizeIs(1));
}

TEST_F(ClientsOfAChange, HoldItOnlyBrieflyIfTheyCannotBeRead) {
    is_readable = false;
    start(OperationKind::apply);
    pass(300);
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_THAT(last().history, ::testing::Contains(::testing::Field(&OperationEntry::text,
                                                                     HasSubstr("not checked"))));
}

}  // namespace
}  // namespace ballast::coordinator::test
