// Waits that Ctrl-C ends.
#pragma once

#include <chrono>
#include <csignal>
#include <functional>

namespace ballast {

// While it lives, SIGINT and SIGTERM are taken only by wait(), by one thread at a time. Once one
// was taken, the command is ending: later ones are ignored, so that they do not change its exit
// code.
class InterruptWait {
  public:
    InterruptWait();
    ~InterruptWait();
    InterruptWait(const InterruptWait&) = delete;
    InterruptWait& operator=(const InterruptWait&) = delete;

    // True when a signal arrived, also before the call; false when the time is over.
    bool wait(std::chrono::milliseconds limit);
    // Whether the signal was Ctrl-C, and not SIGTERM.
    bool is_ctrl_c() const { return taken_ == SIGINT; }

  private:
    sigset_t signals_{};
    sigset_t previous_{};
    struct sigaction on_interrupt_{};
    struct sigaction on_termination_{};
    int taken_ = 0;
};

// Twice a second. False: the time is over, or Ctrl-C came.
bool repeat_until(std::chrono::seconds limit, const std::function<bool()>& is_done);

}  // namespace ballast
