#include "coordinator/cli/mirror/maker_process.hpp"

#include <fmt/format.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>

#include "common/base/files.hpp"
#include "coordinator/cli/topics/java_launch.hpp"
#include "coordinator/mirror/maker_settings.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

// Earlier versions lack settings that keep MirrorMaker from creating its own topics.
bool has_mirror_maker(const std::filesystem::path& home) {
    std::error_code error;
    return std::ranges::any_of(
        std::filesystem::directory_iterator(home / "libs", error), [](const auto& jar) {
            return jar.path().filename().string().starts_with("connect-mirror-4.");
        });
}

}  // namespace

Result<std::vector<std::string>> MakerProcess::find_command(const std::filesystem::path& home) {
    constexpr int kOldestForMaker = 17;
    std::vector<std::filesystem::path> homes{home};
    if (home.empty()) {
        homes = {program_folder().parent_path() / "mirror-maker", "/opt/kafka/mirror-maker"};
        if (const auto folders = user_folders()) {
            homes.push_back(folders->cache / "mirror-maker");
        }
    }
    const auto found = std::ranges::find_if(homes, has_mirror_maker);
    if (found == homes.end()) {
        return fail(ErrorKind::not_found,
                    fmt::format("{} has no MirrorMaker; install the package ballast-mirror-maker, "
                                "run `./quickstart --mirror-maker --no-up`, or name an unpacked "
                                "Kafka 4 with --kafka-home",
                                homes.back().string()));
    }
    TRY(const auto java, find_java({}));
    if (java.version < kOldestForMaker) {
        return fail(
            ErrorKind::not_found,
            fmt::format("MirrorMaker needs Java 17 or later, but {} is Java {}; set JAVA_HOME",
                        java.home.string(), java.version));
    }
    std::vector<std::string> command{java.home / "bin" / "java", "-XX:+ExitOnOutOfMemoryError"};
    add_java_options(command, "KAFKA_HEAP_OPTS", "-Xmx1g");
    add_java_options(command, "KAFKA_JVM_PERFORMANCE_OPTS", "");
    add_java_options(
        command, "KAFKA_LOG4J_OPTS",
        std::string(kSimpleLogger) + " -Dorg.apache.logging.log4j.simplelog.level=ERROR");
    add_java_options(command, "KAFKA_OPTS", "");
    command.insert(command.end(),
                   {"-cp", *found / "libs" / "*", "org.apache.kafka.connect.mirror.MirrorMaker"});
    return command;
}

Result<void> MakerProcess::start(const std::string& settings) {
    TRY(const int file, write_in_memory("mirror-maker", settings));
    auto words = command_;
    words.insert(words.end(), {path_of_descriptor(file), "--clusters", mirror::kTargetAlias});
    const auto argv = to_argv(words);
    const auto parent = ::getpid();
    const auto pid = ::fork();
    if (pid == 0) {
        const rlimit no_core{0, 0};
        sigset_t none;
        sigemptyset(&none);
        ::sigprocmask(SIG_SETMASK, &none, nullptr);
        ::setrlimit(RLIMIT_CORE, &no_core);
        ::setpgid(0, 0);  // Ctrl-C is for the parent, which then stops it.
        if (::prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && ::getppid() == parent) {
            ::execv(argv.front(), argv.data());
        }
        ::_exit(127);
    }
    const int error = errno;
    ::close(file);
    if (pid < 0) {
        return std::unexpected(system_error("cannot start MirrorMaker", error));
    }
    pid_ = pid;
    return {};
}

bool MakerProcess::runs() {
    if (pid_ != 0 && ::waitpid(pid_, nullptr, WNOHANG) != 0) {
        pid_ = 0;
    }
    return pid_ != 0;
}

void MakerProcess::stop() {
    constexpr int kPolls = 200;
    constexpr int kPollMs = 100;
    if (runs()) {
        ::kill(pid_, SIGTERM);
    }
    for (int i = 0; i < kPolls && runs(); ++i) {
        ::poll(nullptr, 0, kPollMs);
    }
    if (runs()) {
        ::kill(pid_, SIGKILL);
        ::waitpid(std::exchange(pid_, 0), nullptr, 0);
    }
}

}  // namespace ballast::cli
