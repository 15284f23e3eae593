// What the portable programs need in addition to glibc 2.28 and the static libraries.
// link.sh redirects each NAME to __wrap_NAME. If the link or its check of symbol versions reports
// another function, add it here.
#include <dirent.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <linux/close_range.h>
#include <pthread.h>
#include <spawn.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <ctime>

#include "common/tls/system_ca_bundle.hpp"

// The function of the running glibc, or null if that is too old to have it.
#define OF_THIS_GLIBC(name) reinterpret_cast<decltype(&name)>(dlsym(RTLD_DEFAULT, #name))

#ifdef __x86_64__
#define FIRST_VERSION_OF(name) __asm__(".symver first_" #name ", " #name "@GLIBC_2.2.5")
#else
#define FIRST_VERSION_OF(name) __asm__(".symver first_" #name ", " #name "@GLIBC_2.17")
#endif

namespace {

// Returns the highest open descriptor, or -1 on error. It runs between fork and exec, so it must
// not allocate.
int highest_descriptor() {
    const int directory = open("/proc/self/fd", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0) {
        return -1;
    }
    int highest = -1;
    alignas(dirent64) std::array<char, 4096> entries{};
    for (long size = 0;
         (size = syscall(SYS_getdents64, directory, entries.data(), entries.size())) > 0;) {
        for (long at = 0; at < size;) {
            const auto* entry = reinterpret_cast<const dirent64*>(entries.data() + at);
            highest = std::max(highest, std::atoi(entry->d_name));
            at += entry->d_reclen;
        }
    }
    close(directory);
    return highest;
}

}  // namespace

extern "C" {

// libstdc++ then always uses atomic reference counts.
char __wrap___libc_single_threaded = 0;

int __wrap_pidfd_open(pid_t pid, unsigned flags) {
    return static_cast<int>(syscall(SYS_pidfd_open, pid, flags));
}

int __wrap_pidfd_send_signal(int descriptor, int signal, siginfo_t* info, unsigned flags) {
    return static_cast<int>(syscall(SYS_pidfd_send_signal, descriptor, signal, info, flags));
}

// Linux knows CLOSE_RANGE_CLOEXEC since 5.11.
int __wrap_close_range(unsigned first, unsigned last, int flags) {
    if (syscall(SYS_close_range, first, last, flags) == 0) {
        return 0;
    }
    const int highest = flags == CLOSE_RANGE_CLOEXEC ? highest_descriptor() : -1;
    if (highest < 0) {
        return -1;
    }
    for (auto descriptor = first; descriptor <= std::min(last, static_cast<unsigned>(highest));
         ++descriptor) {
        fcntl(static_cast<int>(descriptor), F_SETFD, FD_CLOEXEC);
    }
    return 0;
}

int __wrap_posix_spawn_file_actions_addclosefrom_np(posix_spawn_file_actions_t* actions,
                                                    int first) {
    if (const auto real = OF_THIS_GLIBC(posix_spawn_file_actions_addclosefrom_np)) {
        return real(actions, first);
    }
    // Other threads can open more before the process starts. glibc skips those that are not open.
    constexpr long kMargin = 1024;
    const long end = std::min(highest_descriptor() + kMargin, sysconf(_SC_OPEN_MAX));
    int error = 0;
    for (int descriptor = first; descriptor < end && error == 0; ++descriptor) {
        error = posix_spawn_file_actions_addclose(actions, descriptor);
    }
    return error;
}

// With glibc 2.28 itself, a background process keeps the working directory of its parent.
int __wrap_posix_spawn_file_actions_addchdir_np(posix_spawn_file_actions_t* actions,
                                                const char* directory) {
    const auto real = OF_THIS_GLIBC(posix_spawn_file_actions_addchdir_np);
    return real != nullptr ? real(actions, directory) : ENOSYS;
}

// libstdc++ calls this with condition variables that use the wall clock. Before glibc 2.30, setting
// that clock back prolongs the wait, as in every C++ program there.
int __wrap_pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                                  clockid_t clock, const timespec* deadline) {
    static const auto kReal = OF_THIS_GLIBC(pthread_cond_clockwait);
    if (kReal != nullptr) {
        return kReal(condition, mutex, clock, deadline);
    }
    constexpr long kSecond = 1'000'000'000;
    timespec now{};
    timespec wall{};
    clock_gettime(clock, &now);
    clock_gettime(CLOCK_REALTIME, &wall);
    const long nanoseconds = wall.tv_nsec + deadline->tv_nsec - now.tv_nsec + kSecond;
    wall.tv_sec += deadline->tv_sec - now.tv_sec + nanoseconds / kSecond - 1;
    wall.tv_nsec = nanoseconds % kSecond;
    return pthread_cond_timedwait(condition, mutex, &wall);
}

const char* __wrap_sigabbrev_np(int signal) {
    static constexpr std::array kNames{
        "HUP",  "INT",  "QUIT", "ILL",    "TRAP",   "ABRT",  "BUS",  "FPE",  "KILL", "USR1", "SEGV",
        "USR2", "PIPE", "ALRM", "TERM",   "STKFLT", "CHLD",  "CONT", "STOP", "TSTP", "TTIN", "TTOU",
        "URG",  "XCPU", "XFSZ", "VTALRM", "PROF",   "WINCH", "POLL", "PWR",  "SYS"};
    static_assert(kNames.size() == SIGSYS);
    return signal >= SIGHUP && signal <= SIGSYS ? kNames[signal - 1] : nullptr;
}

void __wrap_arc4random_buf(void* buffer, std::size_t size) {
    constexpr std::size_t kMostPerCall = 256;
    for (std::size_t at = 0; at < size; at += kMostPerCall) {
        if (getentropy(static_cast<char*>(buffer) + at, std::min(kMostPerCall, size - at)) != 0) {
            std::abort();
        }
    }
}

std::uint32_t __wrap_arc4random() {
    std::uint32_t number = 0;
    __wrap_arc4random_buf(&number, sizeof number);
    return number;
}

// The default versions of these are from glibc 2.29.
FIRST_VERSION_OF(exp);
FIRST_VERSION_OF(log);
FIRST_VERSION_OF(log2);
FIRST_VERSION_OF(pow);
double first_exp(double);
double first_log(double);
double first_log2(double);
double first_pow(double, double);

double __wrap_exp(double x) {
    return first_exp(x);
}

double __wrap_log(double x) {
    return first_log(x);
}

double __wrap_log2(double x) {
    return first_log2(x);
}

double __wrap_pow(double x, double y) {
    return first_pow(x, y);
}

// OpenSSL knows only the one path that it was compiled with.
const char* __wrap_X509_get_default_cert_file() {
    return ballast::tls::system_ca_bundle();
}

// librdkafka needs Cyrus SASL only for Kerberos, where Ballast uses its own client with the host's
// GSSAPI library. link.sh redirects the remaining Cyrus functions to sasl_unavailable().
int __wrap_sasl_client_init(const void* /*callbacks*/) {
    return 0;
}

const char* __wrap_sasl_errstring(int /*code*/, const char* /*languages*/,
                                  const char** /*language*/) {
    return "this build has no Cyrus SASL";
}

int sasl_unavailable() {
    return -1;
}

}  // extern "C"
