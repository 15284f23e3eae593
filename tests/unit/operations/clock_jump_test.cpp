// An operation measures its waits with the steady clock, so the wall clock may jump at any time.
#include <gtest/gtest.h>

#include <chrono>
#include <string>

#include "tests/unit/operations/roll_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

class RollWithClockJump : public Roll {
  protected:
    // Returns the seconds from the cancel to its end. The agents refuse every command that a
    // coordinator sends with a wrong clock.
    int cancel_after(int seconds, std::chrono::hours jump, bool is_restarted) {
        cluster = SmallCluster{4, 3, kTwoPairs};
        book = OperationBook{};
        runtime = {};
        epoch = 7;
        wall = WallTime{} + std::chrono::days{20000};
        begin();
        for (int second = 0; second < seconds; ++second) {
            tick();
        }
        wall += jump;
        for (auto& [name, node] : cluster.nodes) {
            node.refuses = "the command has expired";
            node.refusal_code = "EXPIRED";
        }
        EXPECT_TRUE(book.steer("roll-1", OperationEvent::cancel, "alice", wall));
        if (is_restarted) {
            runtime = {};
            epoch = take_charge(runtime.claims, cluster.view(), epoch, cluster.now);
        }
        int took = 0;
        for (; book.worker() != nullptr && took < 300; ++took) {
            tick();
        }
        EXPECT_EQ(book.all().back().state, OperationState::cancelled);
        EXPECT_EQ(book.all().back().code, "");
        return took;
    }
};

TEST_F(RollWithClockJump, IsCancelledAsFastAsWithoutIt) {
    for (int seconds = 0; seconds < 20; ++seconds) {
        for (const bool is_restarted : {false, true}) {
            SCOPED_TRACE(std::to_string(seconds) + (is_restarted ? " s, restarted" : " s"));
            const int took = cancel_after(seconds, std::chrono::hours{-1}, is_restarted);
            EXPECT_EQ(took, cancel_after(seconds, {}, is_restarted));
            EXPECT_LE(took, 30);
        }
    }
}

}  // namespace
}  // namespace ballast::coordinator::test
