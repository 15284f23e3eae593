// What cannot change at once: one operation, several documents.
#include "coordinator/operations/restarts/next_document.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "tests/unit/operations/roll_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::Contains;
using ::testing::Each;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::IsEmpty;
using ::testing::SizeIs;

const std::vector<std::string> kBrokers{"kafka-0", "kafka-1", "kafka-2", "kafka-3"};

class NextDocument : public Roll {
  protected:
    Operation& begin_steps() {
        NewDocument document{.revision = "opened", .text = "opened", .before = "old"};
        document.what = "a second door opens";
        document.later = {
            {.revision = "moved", .text = "moved", .what = "they meet there", .nodes = kBrokers},
            {.revision = "new", .text = "new", .what = "the first one closes", .nodes = kBrokers}};
        return begin({.work = {.kind = OperationKind::apply,
                               .options = {.nodes = kBrokers},
                               .document = std::move(document)}});
    }
    const Operation& last() const { return book.all().back(); }
    // Until a document is left behind by all.
    void run_until_reached(const std::string& document) {
        for (int most = 300; last().work.document.reached != document && most > 0; --most) {
            tick();
        }
        ASSERT_EQ(last().work.document.reached, document);
    }
    std::set<std::string> documents() const {
        std::set<std::string> all;
        for (const auto& name : kBrokers) {
            all.insert(cluster.nodes.at(name).revision);
        }
        return all;
    }
};

// Of a document and the one after it, nodes get on with each other; of no others.
TEST_F(NextDocument, BeginsWhenAllRunByTheOneBefore) {
    begin_steps();
    const std::vector<std::set<std::string>> together{
        {"old"},   {"old", "opened"}, {"opened"}, {"moved", "opened"},
        {"moved"}, {"moved", "new"},  {"new"}};
    std::size_t seen = 0;
    while (book.worker() != nullptr) {
        tick();
        while (seen < together.size() && documents() != together[seen]) {
            ++seen;
        }
        ASSERT_LT(seen, together.size()) << ::testing::PrintToString(documents());
    }
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_EQ(seen, together.size() - 1);
    EXPECT_THAT(cluster.restarted, SizeIs(12));
    EXPECT_EQ(document_of_all(last()), "new");
    EXPECT_EQ(cluster.nodes.at("zookeeper-1").offered, "new");
    EXPECT_THAT(last().history,
                Contains(Field(&OperationEntry::text, "step 2 of 3: they meet there")));
}

TEST_F(NextDocument, IsInTheJournal) {
    begin_steps();
    run_until_reached("opened");
    const auto kept = read_operation(to_json(to_json_value(last())));
    ASSERT_TRUE(kept) << kept.error().message;
    EXPECT_EQ(*kept, last());
    EXPECT_EQ(document_of_all(*kept), "opened");
    book = OperationBook({*kept});  // the next coordinator's
    runtime = {};
    ++epoch;
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_THAT(documents(), ElementsAre("new"));
}

TEST_F(NextDocument, DeniesByDefaultOnlyOnceTheDeclaredAclsExist) {
    ClusterView seen;
    const document::Document present;
    Operation operation;
    set_steps(operation.work, present,
              plan_documents(present, {.authorization = {.is_on = true}}, seen, book));
    for (const bool awaits_acls : {true, false}) {
        seen.own.awaits_acls = awaits_acls;
        Step next;
        begin_next_document(operation, {.view = seen}, next);
        const auto running = document::read_accepted(operation.work.document.text, "").value();
        EXPECT_TRUE(running.authorization.is_on);
        EXPECT_EQ(running.authorization.allow_everyone, awaits_acls);
        EXPECT_EQ(next.waits.empty(), !awaits_acls);
    }
}

TEST_F(NextDocument, IsNotBegunOnceItIsCancelled) {
    begin_steps();
    run_until_reached("opened");
    ASSERT_TRUE(book.steer(last().id, OperationEvent::cancel, "alice", {}));
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::cancelled);
    EXPECT_EQ(document_of_all(last()), "opened");
    EXPECT_THAT(documents(), ElementsAre("opened"));
}

// It would come back by the first document, and the others would have left its only door.
TEST_F(NextDocument, WaitsForWhoWasStoppedMeanwhile) {
    auto& operation = begin_steps();
    operation.work.options.max_parallel = 1;
    const auto name = operation.nodes.back().name;
    auto& stopped = cluster.nodes.at(name);
    stopped.deaf = true;
    for (int most = 200; find_turn(name) != Turn::in_hand && most > 0; --most) {
        tick();
    }
    stopped.stopped = true;
    for (int second = 0; second < 60; ++second) {
        tick();
    }
    EXPECT_THAT(last().work.document.reached, IsEmpty());
    ASSERT_THAT(step.waits, SizeIs(1));
    EXPECT_EQ(step.waits.front().code, "NOT_BY_THIS_DOCUMENT");
    EXPECT_EQ(step.waits.front().node, name);
    EXPECT_EQ(stopped.offered, "opened") << "for when it is started";
    stopped.deaf = false;
    stopped.stopped = false;
    stopped.revision = stopped.offered;
    ++stopped.life;
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_THAT(documents(), ElementsAre("new"));
}

TEST_F(NextDocument, GivesEachRestartAnIdOfItsOwn) {
    begin_steps();
    std::map<std::string, std::set<std::string>> ids;
    while (book.worker() != nullptr) {
        tick();
        for (const auto& order : orders_of<RestartOrder>(step.orders)) {
            ids[order.node].insert(order.command_id);
        }
    }
    EXPECT_THAT(ids, SizeIs(4));
    EXPECT_THAT(ids, Each(::testing::Pair(::testing::_, SizeIs(3))));
}

// Where an order was cancelled some may run by the next document already.
TEST_F(NextDocument, FirstTakesBackWhatWouldNotGetOnWithTheWayBack) {
    document::Document opened;
    opened.security.replication_moves = true;
    document::Document moved;
    moved.security = {.replication_tls = true, .replication_port = 9089, .replication_moves = true};
    begin({.work = {.kind = OperationKind::apply,
                    .options = {.nodes = kBrokers},
                    .document = {.revision = revision(moved), .text = "", .before = ""}}});
    auto view = cluster.view();
    for (auto& node : view.nodes) {
        node.config_revision = revision(node.name == "kafka-1" ? moved : opened);
    }
    book.worker()->state = OperationState::cancelled;
    const auto back = plan_documents(opened, {}, view, book);
    ASSERT_THAT(back, SizeIs(2));
    EXPECT_EQ(back.front().revision, revision(opened));
    EXPECT_THAT(back.front().nodes, ElementsAre("kafka-1"));
    EXPECT_THAT(back.back().nodes, SizeIs(4));
    document::Document on;
    on.security = {.replication_tls = true, .replication_port = 9089};
    EXPECT_THAT(plan_documents(opened, on, view, book), SizeIs(2)) << "it is on its way there";
    document::Document other = opened;
    other.kafka.config["num.io.threads"] = "9";
    EXPECT_THAT(plan_documents(opened, other, view, book), SizeIs(1)) << "all get on with it";
}

}  // namespace
}  // namespace ballast::coordinator::test
