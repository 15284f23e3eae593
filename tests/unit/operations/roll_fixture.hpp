// A roll of a small cluster, a second at a time.
#pragma once

#include <gmock/gmock.h>

#include "coordinator/operations/advance.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "tests/unit/operations/orders_of.hpp"
#include "tests/unit/operations/small_cluster.hpp"
#include "tests/unit/operations/stepped.hpp"

namespace ballast::coordinator::test {

// Each broker has a partner with which it shares no partition.
inline const std::vector<TopicOf> kTwoPairs{
    {"orders", 1, {{{0, 1}, {0, 1}}, {{2, 3}, {2, 3}}, {{1, 0}, {1, 0}}, {{3, 2}, {3, 2}}}}};

class Roll : public ::testing::Test, protected Stepped {
  protected:
    SmallCluster cluster{4, 3, kTwoPairs};
    std::uint64_t epoch = 7;
    WallTime wall{};

    Operation& begin(const OperationRequest& request = {}) {
        const auto begun = book.begin(request, cluster.view(), {});
        EXPECT_TRUE(begun) << begun.error().error.message;
        return *book.worker();
    }
    // A look, a step, its orders, a second.
    void tick() {
        auto* const operation = book.worker();
        const auto view = cluster.view();
        step = advance(*operation, runtime,
                       {.view = view, .epoch = epoch, .now = cluster.now, .wall = wall});
        for (const auto& order : step.orders) {
            note_answer(runtime, order, cluster.obey(order, epoch));
        }
        cluster.pass();
    }
    Turn find_turn(std::string_view node) const {
        return std::ranges::find(book.all().back().nodes, node, &OperationNode::name)->turn;
    }
    bool run(int most = 300) {
        while (book.worker() != nullptr && most-- > 0) {
            tick();
        }
        return book.worker() == nullptr;
    }
};

}  // namespace ballast::coordinator::test
