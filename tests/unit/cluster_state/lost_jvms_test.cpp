#include "coordinator/platform/local/lost_jvms.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "common/base/json.hpp"

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using Kind = SpareAnswer::Kind;

TEST(SpareAnswerOf, TheCoordinatorIsAYesOnlyByItsWord) {
    struct Row {
        const char* json;
        Kind kind;
        const char* why;
    };
    constexpr Row kRows[] = {
        {R"({"answer":"yes","blockers":[],"costs":[]})", Kind::yes, ""},
        {R"({"answer":"yes","blockers":[],"costs":[{"message":"a"}]})", Kind::at_a_cost, "a"},
        {R"({"answer":"no","blockers":[{"message":"a"},{"message":"b"}]})", Kind::no, "a; b"},
        {R"({"answer":"unknown","blockers":[{"message":"a"}]})", Kind::unknown, "a"},
        {R"({"answer":"perhaps","blockers":[]})", Kind::unknown, ""},
        {R"({"answer":true})", Kind::unknown, "/answer: expected a string"},
    };
    for (const auto& row : kRows) {
        const auto answer = read_spare_answer(parse_json(row.json));
        EXPECT_EQ(answer.kind, row.kind) << row.json;
        EXPECT_EQ(answer.why, row.why) << row.json;
    }
    const auto silent = read_spare_answer(fail(ErrorKind::unreachable, "it does not answer"));
    EXPECT_EQ(silent.kind, Kind::unknown);
    EXPECT_EQ(silent.why, "it does not answer");
}

TEST(TakeoverOf, AJvmNeedsAYesOrAPersonsWord) {
    struct Row {
        Kind answer;
        bool allowed;
        bool patient;
        Takeover wanted;
    };
    using enum Takeover;
    constexpr Row kRows[] = {
        {Kind::yes, false, false, now},
        {Kind::yes, true, true, now},
        // One replica: waiting changes nothing.
        {Kind::at_a_cost, false, true, leave_unless_allowed},
        {Kind::at_a_cost, true, true, now},
        // Replicas catch up, a broker recovers: that passes. If not, nobody is allowed to do harm.
        {Kind::no, false, true, ask_again},
        {Kind::no, true, true, ask_again},
        {Kind::no, false, false, leave},
        {Kind::no, true, false, leave},
        // What nobody can tell is by a person alone.
        {Kind::unknown, false, true, ask_again},
        {Kind::unknown, true, true, ask_again},
        {Kind::unknown, false, false, leave_unless_allowed},
        {Kind::unknown, true, false, now},
    };
    for (const auto& row : kRows) {
        EXPECT_EQ(decide_takeover(row.answer, row.allowed, row.patient), row.wanted)
            << "row " << &row - kRows;
    }
}

TEST(TakeoverOrder, HasBrokersFirstAndWhoLeadsLast) {
    std::vector<NodeIdentity> nodes;
    for (const int id : {1, 2, 3}) {
        nodes.push_back(
            {.role = Role::zookeeper, .id = id, .name = "zookeeper-" + std::to_string(id)});
    }
    for (const int id : {0, 1, 2}) {
        nodes.push_back({.role = Role::kafka, .id = id, .name = "kafka-" + std::to_string(id)});
    }
    EXPECT_THAT(
        takeover_order(nodes, "kafka-1", "zookeeper-1"),
        ElementsAre("kafka-0", "kafka-2", "kafka-1", "zookeeper-2", "zookeeper-3", "zookeeper-1"));
    EXPECT_THAT(
        takeover_order(nodes, "", ""),
        ElementsAre("kafka-0", "kafka-1", "kafka-2", "zookeeper-1", "zookeeper-2", "zookeeper-3"));
}

// Time passes only while somebody waits.
class FakeLostNodes final : public LostNodes, public Clock {
  public:
    // The last one for ever.
    std::map<std::string, std::vector<Kind>> answers;
    bool broken_off = false;
    Result<void> restarted;
    std::vector<std::string> log;

    SpareAnswer may_stop(const std::string& node) override {
        auto& left = answers[node];
        const auto kind = left.front();
        if (left.size() > 1) {
            left.erase(left.begin());
        }
        return {kind, "because"};
    }
    bool wait(const std::string& node, const std::string& /*why*/) override {
        log.push_back("wait " + node);
        now_ += std::chrono::seconds{1};
        return !broken_off;
    }
    Result<void> restart(const std::string& node) override {
        log.push_back("restart " + node);
        return restarted;
    }
    SteadyTime steady() const override { return now_; }
    WallTime wall() const override { return {}; }

  private:
    SteadyTime now_;
};

class LostJvms : public ::testing::Test {
  protected:
    FakeLostNodes nodes_;

    Result<std::vector<LeftJvm>> run(bool allowed = false) {
        return take_over({"kafka-0", "kafka-1"}, nodes_,
                         {.consent = {.unavailable = allowed}, .patience = std::chrono::seconds{2}},
                         nodes_);
    }
};

TEST_F(LostJvms, AreTakenOverOneAfterTheOther) {
    nodes_.answers = {{"kafka-0", {Kind::yes}}, {"kafka-1", {Kind::no, Kind::yes}}};
    const auto left = run();
    ASSERT_TRUE(left);
    EXPECT_THAT(*left, IsEmpty());
    EXPECT_THAT(nodes_.log, ElementsAre("restart kafka-0", "wait kafka-1", "restart kafka-1"));
}

TEST_F(LostJvms, RunOnWhereNobodySaysYes) {
    nodes_.answers = {{"kafka-0", {Kind::no}}, {"kafka-1", {Kind::unknown}}};
    const auto left = run();
    ASSERT_TRUE(left);
    ASSERT_EQ(left->size(), 2U);
    EXPECT_EQ(left->front().node, "kafka-0");
    EXPECT_EQ(left->front().why, "because");
    EXPECT_FALSE(left->front().allowing_helps);
    EXPECT_TRUE(left->back().allowing_helps);
    EXPECT_THAT(nodes_.log,
                ElementsAre("wait kafka-0", "wait kafka-0", "wait kafka-1", "wait kafka-1"));
}

TEST_F(LostJvms, AreNotWaitedForWhereOnlyAPersonCanAllowIt) {
    nodes_.answers = {{"kafka-0", {Kind::at_a_cost}}, {"kafka-1", {Kind::at_a_cost}}};
    const auto left = run();
    ASSERT_TRUE(left);
    ASSERT_EQ(left->size(), 2U);
    EXPECT_TRUE(left->front().allowing_helps);
    EXPECT_THAT(nodes_.log, IsEmpty());

    ASSERT_TRUE(run(true));
    EXPECT_THAT(nodes_.log, ElementsAre("restart kafka-0", "restart kafka-1"));
}

TEST_F(LostJvms, AreLeftAloneAfterOneThatDidNotComeBack) {
    nodes_.answers = {{"kafka-0", {Kind::yes}}, {"kafka-1", {Kind::yes}}};
    nodes_.restarted = fail(ErrorKind::timed_out, "kafka-0 is not ready");
    EXPECT_EQ(run().error().kind, ErrorKind::timed_out);
    EXPECT_THAT(nodes_.log, ElementsAre("restart kafka-0"));
}

TEST_F(LostJvms, AreLeftAloneByACommandThatIsBrokenOff) {
    nodes_.answers = {{"kafka-0", {Kind::no}}, {"kafka-1", {Kind::yes}}};
    nodes_.broken_off = true;
    EXPECT_EQ(run().error().kind, ErrorKind::refused);
    EXPECT_THAT(nodes_.log, ElementsAre("wait kafka-0"));
}

}  // namespace
}  // namespace ballast
