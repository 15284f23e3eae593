#include "coordinator/platform/kubernetes/config_map_journal.hpp"

#include <gmock/gmock.h>

#include "common/base/json.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using test::FakeKubernetes;
using ::testing::HasSubstr;

constexpr const char* kObject = "configmaps/demo-operations";

class ConfigMapJournal : public ::testing::Test {
  protected:
    FakeKubernetes server_;
    std::atomic<bool> is_replaced_ = false;

    std::unique_ptr<OperationJournal> journal() {
        return make_config_map_journal(server_.api(), "demo", is_replaced_);
    }
    static Operation numbered(std::uint64_t number, std::size_t history = 0) {
        Operation operation;
        operation.number = number;
        operation.state = OperationState::done;
        operation.id = "roll-" + std::to_string(number);
        for (std::size_t i = 0; i < history; ++i) {
            operation.tell({}, std::string(1000, 'x'));
        }
        return operation;
    }
};

TEST_F(ConfigMapJournal, KeepsWhatItWasToldOverTheEndOfThePod) {
    auto operation = numbered(9);
    {
        const auto first = journal();
        EXPECT_EQ(first->load()->epoch, 0U);
        ASSERT_TRUE(first->save(operation));
        operation.message = "newer";
        ASSERT_TRUE(first->save(operation));
        ASSERT_TRUE(first->save(numbered(10)));
        ASSERT_TRUE(first->save_epoch(5));
    }
    const auto kept = journal()->load();
    ASSERT_TRUE(kept) << kept.error().message;
    EXPECT_EQ(kept->epoch, 5U);
    ASSERT_EQ(kept->operations.size(), 2U);
    EXPECT_EQ(kept->operations.front(), operation) << "by number, not by the order of their names";
    EXPECT_FALSE(server_.object(kObject)["metadata"].isMember("ownerReferences"));
}

TEST_F(ConfigMapJournal, EncryptsAnOperationThatHasALiteralSecret) {
    auto operation = numbered(1);
    operation.work.kind = OperationKind::apply;
    operation.work.document.revision = "abc";
    operation.work.document.text =
        "apiVersion: ballast/v1\nname: demo\nkafka: {config: {my.password: hunter2}}\n";
    const auto first = journal();
    ASSERT_TRUE(first->load());
    EXPECT_FALSE(first->save(operation)) << "there is no key";
    Json::Value nodes;
    nodes["stringData"]["replication.password"] = "random";
    server_.put("secrets/demo-nodes", nodes);
    ASSERT_TRUE(first->save(operation));
    EXPECT_THAT(server_.object(kObject).toStyledString(), ::testing::Not(HasSubstr("hunter2")));
    EXPECT_EQ(journal()->load()->operations.at(0).work.document.text, operation.work.document.text);
}

TEST_F(ConfigMapJournal, IsOneCoordinatorsAlone) {
    const auto old = journal();
    ASSERT_TRUE(old->load());
    ASSERT_TRUE(old->save(numbered(1)));
    std::atomic<bool> next_is_replaced = false;
    const auto next = make_config_map_journal(server_.api(), "demo", next_is_replaced);
    ASSERT_TRUE(next->load());
    ASSERT_TRUE(next->save_epoch(2));
    for (int i = 0; i < 2; ++i) {
        const auto late = old->save(numbered(2));
        ASSERT_FALSE(late);
        EXPECT_EQ(late.error().code, "JOURNAL_IN_USE");
        EXPECT_TRUE(is_replaced_);
    }
    EXPECT_TRUE(next->save(numbered(2)));
    EXPECT_FALSE(next_is_replaced);
}

TEST_F(ConfigMapJournal, KnowsItsOwnWriteWhoseAnswerWasLost) {
    const auto one = journal();
    ASSERT_TRUE(one->load());
    ASSERT_TRUE(one->save(numbered(1)));
    auto object = server_.object(kObject);
    server_.put(kObject, object);  // the same again, as another version
    EXPECT_TRUE(one->save(numbered(2)));
    EXPECT_FALSE(is_replaced_);
}

TEST_F(ConfigMapJournal, ForgetsTheOldestWhereThereIsNoRoom) {
    const auto one = journal();
    ASSERT_TRUE(one->load());
    for (std::uint64_t number = 1; number <= 13; ++number) {
        ASSERT_TRUE(one->save(numbered(number)));
    }
    auto kept = journal()->load();
    ASSERT_TRUE(kept);
    EXPECT_EQ(kept->operations.size(), 11U);
    EXPECT_EQ(kept->operations.front().number, 3U);

    for (std::uint64_t number = 14; number <= 18; ++number) {
        ASSERT_TRUE(one->save(numbered(number, Operation::kHistory)));
        EXPECT_LT(to_json(server_.object(kObject)).size(), 1U << 20U);
    }
    kept = journal()->load();
    EXPECT_EQ(kept->operations.size(), 4U);
    EXPECT_EQ(kept->operations.back().number, 18U);
}

TEST_F(ConfigMapJournal, NeverForgetsAnUnfinishedOperation) {
    for (std::uint64_t number = 1; number <= 13; ++number) {
        const auto one = journal();
        ASSERT_TRUE(one->load() &&
                    one->save(number == 1 ? Operation{.number = 1} : numbered(number)));
    }
    const auto kept = journal()->load().value().operations;
    EXPECT_EQ(kept.size(), 12U);
    EXPECT_EQ(kept.front().number, 1U);
}

TEST_F(ConfigMapJournal, OpensWithAnEntryThatSomebodyDamaged) {
    const auto one = journal();
    ASSERT_TRUE(one->load());
    ASSERT_TRUE(one->save(numbered(1)));
    ASSERT_TRUE(one->save(numbered(2)));
    auto object = server_.object(kObject);
    object["data"]["operation-1"] = "{";
    server_.put(kObject, object);
    const auto kept = journal()->load();
    ASSERT_TRUE(kept) << kept.error().message;
    ASSERT_EQ(kept->operations.size(), 1U);
    EXPECT_EQ(kept->operations.front().number, 2U);
}

}  // namespace
}  // namespace ballast::coordinator
