// Another document for a cluster that runs.
#include "tests/unit/operations/roll_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::HasSubstr;
using ::testing::SizeIs;

class Apply : public Roll {
  protected:
    void begin_apply() {
        begin({.work = {.kind = OperationKind::apply,
                        .options = {.nodes = {"kafka-0", "kafka-1", "kafka-2", "kafka-3"}},
                        .document = {.revision = "new", .text = "new", .before = "old"}}});
    }
    const Operation& last() const { return book.all().back(); }
};

TEST_F(Apply, ShowsTheDocumentAtOneBrokerFirst) {
    begin_apply();
    std::size_t first = 0;
    while (book.worker() != nullptr) {
        tick();
        if (first == 0) {
            first = cluster.restarted.size();
        }
    }
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_EQ(first, 1U);
    EXPECT_THAT(cluster.restarted, SizeIs(4));
    for (const auto& node : last().nodes) {
        EXPECT_EQ(cluster.nodes.at(node.name).revision, "new");
    }
    EXPECT_EQ(cluster.nodes.at("zookeeper-1").offered, "new") << "for its next start";
}

TEST_F(Apply, EndsAtTheFirstBrokerThatGoesBack) {
    for (auto& [name, node] : cluster.nodes) {
        node.refuses_document = true;
    }
    begin_apply();
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::cancelled);
    EXPECT_EQ(last().code, "DOCUMENT_REFUSED");
    EXPECT_THAT(last().message, HasSubstr("CONFIG_REFUSED: Invalid value"));
    EXPECT_THAT(cluster.restarted, SizeIs(1)) << "all others stay as they are";
    for (int second = 0; second < 10; ++second) {
        cluster.pass();  // until it is in sync
    }
    begin_apply();  // nothing stands in the way of the next one
}

}  // namespace
}  // namespace ballast::coordinator::test
