// Ctrl-C and SIGTERM reach the command, whichever thread the kernel picks for them.
#include "coordinator/host/client/interrupt_wait.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>
#include <future>
#include <thread>

namespace ballast {
namespace {

// A login with SASL starts such a thread before the command begins to wait.
void interrupt_beside_an_older_thread(int signal) {
    std::promise<void> waits;
    std::thread older([&] {
        waits.get_future().wait();
        ::kill(::getpid(), signal);
    });
    InterruptWait interrupts;
    waits.set_value();
    older.join();
    const bool arrived = interrupts.wait(std::chrono::seconds{10});
    std::_Exit(arrived && interrupts.is_ctrl_c() == (signal == SIGINT) ? 0 : 1);
}

TEST(InterruptWaitDeathTest, TakesASignalThatAnOlderThreadReceives) {
    EXPECT_EXIT(interrupt_beside_an_older_thread(SIGINT), testing::ExitedWithCode(0), "");
    EXPECT_EXIT(interrupt_beside_an_older_thread(SIGTERM), testing::ExitedWithCode(0), "");
}

TEST(InterruptWaitDeathTest, LeavesALaterSignalToEndTheProcess) {
    const auto terminate_afterwards = [] {
        {
            const InterruptWait interrupts;
        }
        std::raise(SIGTERM);
    };
    EXPECT_EXIT(terminate_afterwards(), testing::KilledBySignal(SIGTERM), "");
}

}  // namespace
}  // namespace ballast
