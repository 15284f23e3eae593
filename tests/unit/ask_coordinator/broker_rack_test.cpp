#include "agent/start/broker_rack.hpp"

#include <gmock/gmock.h>
#include <json/value.h>

#include "agent/node/machine_rack.hpp"
#include "common/http/envelope.hpp"
#include "tests/unit/ask_coordinator/coordinator_fixture.hpp"

namespace ballast::agent {
namespace {

using std::chrono::seconds;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

TEST(RackStep, NeverGuessesAndNeverKeepsABrokerDown) {
    struct Row {
        const char* words;
        RackFacts facts;
        RackStep step;
    };
    const Row rows[] = {
        {"the first start", {.answered = true}, RackStep::take_answer},
        {"a later one", {.answered = true, .known = true}, RackStep::take_answer},
        {"no coordinator at the first start", {}, RackStep::wait},
        {"none for an hour", {.silent = seconds{3600}}, RackStep::wait},
        {"none for a moment", {.known = true, .silent = seconds{9}}, RackStep::ask_again},
        {"none", {.known = true, .silent = seconds{10}}, RackStep::take_known},
    };
    for (const auto& [words, facts, step] : rows) {
        EXPECT_EQ(next_rack_step(facts), step) << words;
    }
}

// Time passes by looking at it.
class HastyClock final : public Clock {
  public:
    SteadyTime steady() const override { return now_ += seconds{4}; }
    WallTime wall() const override { return {}; }

  private:
    mutable SteadyTime now_;
};

class SettleRack : public test::CoordinatorFixture {
  protected:
    SettleRack() : CoordinatorFixture("GET", "/v1/rack") {}

    http::Response answer() override {
        if (!rack_) {
            return http::error_response(
                Error{ErrorKind::refused, "the ClusterRole needs the verb get", "FORBIDDEN"});
        }
        Json::Value body;
        body["rack"] = *rack_;
        return http::json_response(body);
    }

    std::optional<StartVerdict> settle() {
        return run(
            settle_rack({.folders = node_,
                         .coordinator = kCoordinator,
                         .disk = disk_,
                         .clock = clock_,
                         .is_wanted = [this] { return is_wanted_; },
                         .tell = [this](const std::string& what) { told_.push_back(what); }}));
    }
    void ask_machine() { ASSERT_TRUE(keep_machine_rack(node_, {.label = "zone", .rack = {}})); }
    std::optional<std::string> kept() const { return load_machine_rack(node_)->rack; }

    std::optional<std::string> rack_ = "eu-1a";
    bool is_wanted_ = true;
    std::vector<std::string> told_;
    HastyClock clock_;
    boost::asio::thread_pool disk_{1};
};

TEST_F(SettleRack, LeavesItToTheDocumentWhereNoMachineSaysIt) {
    EXPECT_FALSE(settle());
    EXPECT_THAT(asked_by_, IsEmpty());
    EXPECT_FALSE(std::filesystem::exists(node_.machine_rack()));
}

TEST_F(SettleRack, AsksBeforeEachStart) {
    ask_machine();
    EXPECT_FALSE(settle());
    EXPECT_EQ(kept(), "eu-1a");
    EXPECT_FALSE(settle());
    rack_ = "eu-1b";
    EXPECT_FALSE(settle());
    EXPECT_EQ(kept(), "eu-1b");
    rack_ = "";
    EXPECT_FALSE(settle());
    EXPECT_EQ(kept(), "");
    EXPECT_THAT(asked_by_, ElementsAre("kafka-0", "kafka-0", "kafka-0", "kafka-0"));
    EXPECT_THAT(
        told_, ElementsAre(
                   "the broker's Kubernetes node is in rack eu-1a",
                   "the broker's Kubernetes node is in rack eu-1b; previously it was in rack eu-1a",
                   "the broker's Kubernetes node is in no rack; previously it was in rack eu-1b"));
}

TEST_F(SettleRack, WaitsForTheFirstAnswer) {
    ask_machine();
    rack_.reset();
    const auto waits = settle();
    ASSERT_TRUE(waits);
    EXPECT_EQ(waits->step, StartStep::wait);
    EXPECT_EQ(waits->finding.code, "RACK_UNKNOWN");
    EXPECT_THAT(waits->finding.reason, AllOf(HasSubstr("the rack of this broker's Kubernetes node"),
                                             HasSubstr("needs the verb get")));
    EXPECT_GT(waits->look_again.count(), 0);
    EXPECT_FALSE(kept());
}

TEST_F(SettleRack, GoesOnWithTheLastAnswerWhereThereIsNoOther) {
    ask_machine();
    EXPECT_FALSE(settle());
    rack_.reset();
    EXPECT_FALSE(settle());
    EXPECT_EQ(kept(), "eu-1a");
    EXPECT_GE(asked_by_.size(), 2U) << "once, and in vain at least once";
}

TEST_F(SettleRack, AsksNobodyForAStartThatIsOff) {
    ask_machine();
    is_wanted_ = false;
    EXPECT_FALSE(settle());
    EXPECT_THAT(asked_by_, IsEmpty());
}

TEST_F(SettleRack, TakesADamagedFileForNoAnswer) {
    ASSERT_TRUE(write_file_durably(node_.machine_rack(), "{\"label\": 1}"));
    const auto waits = settle();
    ASSERT_TRUE(waits);
    EXPECT_THAT(waits->finding.reason, HasSubstr("rack.json"));
}

}  // namespace
}  // namespace ballast::agent
