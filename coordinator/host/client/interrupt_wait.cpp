#include "coordinator/host/client/interrupt_wait.hpp"

#include <ucontext.h>
#include <unistd.h>

#include <ctime>
#include "common/base/clock.hpp"

namespace ballast {
namespace {

// Runs in an older thread, such as that of a SASL login, which has not blocked the signal. The
// thread blocks it from now on, and the process gets it again.
void leave_to_the_waiting_thread(int number, siginfo_t* /*info*/, void* context) {
    sigaddset(&static_cast<ucontext_t*>(context)->uc_sigmask, number);
    ::kill(::getpid(), number);
}

}  // namespace

InterruptWait::InterruptWait() {
    sigemptyset(&signals_);
    sigaddset(&signals_, SIGINT);
    sigaddset(&signals_, SIGTERM);
    ::pthread_sigmask(SIG_BLOCK, &signals_, &previous_);
    struct sigaction action{};
    action.sa_sigaction = leave_to_the_waiting_thread;
    action.sa_flags = SA_SIGINFO | SA_RESTART;
    ::sigaction(SIGINT, &action, &on_interrupt_);
    ::sigaction(SIGTERM, &action, &on_termination_);
}

InterruptWait::~InterruptWait() {
    if (taken_ != 0) {
        on_interrupt_.sa_handler = SIG_IGN;
        on_termination_.sa_handler = SIG_IGN;
    }
    ::sigaction(SIGINT, &on_interrupt_, nullptr);
    ::sigaction(SIGTERM, &on_termination_, nullptr);
    ::pthread_sigmask(SIG_SETMASK, &previous_, nullptr);
}

bool InterruptWait::wait(std::chrono::milliseconds limit) {
    const auto seconds = std::chrono::floor<std::chrono::seconds>(limit);
    const timespec time{.tv_sec = seconds.count(),
                        .tv_nsec = std::chrono::nanoseconds(limit - seconds).count()};
    if (const int number = ::sigtimedwait(&signals_, nullptr, &time); number > 0) {
        taken_ = number;
    }
    return taken_ != 0;
}

bool repeat_until(std::chrono::seconds limit, const std::function<bool()>& is_done) {
    InterruptWait interrupts;
    const SystemClock clock;
    const auto end = clock.steady() + limit;
    while (!is_done()) {
        if (clock.steady() >= end || interrupts.wait(std::chrono::milliseconds{500})) {
            return false;
        }
    }
    return true;
}

}  // namespace ballast
