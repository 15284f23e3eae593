#include "coordinator/cli/frame/interrupts.hpp"

#include <sys/signalfd.h>
#include <unistd.h>

namespace ballast::cli {

Interrupts::Interrupts(bool defers_hangup) {
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGINT);
    sigaddset(&signals, SIGTERM);
    auto blocked = signals;
    if (defers_hangup) {
        sigaddset(&blocked, SIGHUP);
    }
    ::pthread_sigmask(SIG_BLOCK, &blocked, &previous_);
    fd_ = ::signalfd(-1, &signals, SFD_NONBLOCK | SFD_CLOEXEC);
}

Interrupts::~Interrupts() {
    (void)count();  // what came is answered: unblocking must not end the process now
    ::close(fd_);
    ::pthread_sigmask(SIG_SETMASK, &previous_, nullptr);
}

int Interrupts::count() {
    signalfd_siginfo info{};
    while (::read(fd_, &info, sizeof info) == static_cast<ssize_t>(sizeof info)) {
        ++count_;
    }
    return count_;
}

}  // namespace ballast::cli
