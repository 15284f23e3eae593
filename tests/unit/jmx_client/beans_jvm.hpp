// A real JVM with the beans of Beans.java.
#pragma once

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <vector>

#include "common/base/files.hpp"

namespace ballast::agent::jmx::test {

// Beans.java in a JVM of its own, which ends with this.
class BeansJvm {
  public:
    explicit BeansJvm(const std::filesystem::path& folder) {
        const auto passwords = folder / "passwords";
        const auto access = folder / "access";
        if (!write_file_durably(passwords, "reader secret\n", 0600) ||
            !write_file_durably(access, "reader readonly\n", 0600)) {
            return;
        }
        const char* home = std::getenv("JAVA_HOME");
        const std::string management = "-Dcom.sun.management.jmxremote";
        std::vector<std::string> words{home == nullptr ? "java" : std::string(home) + "/bin/java",
                                       "-Xmx64m", "-XX:TieredStopAtLevel=1", management,
                                       management + ".port=0", management + ".host=127.0.0.1",
                                       management + ".ssl=false",
                                       management + ".password.file=" + passwords.string(),
                                       management + ".access.file=" + access.string(),
                                       // What a wrong configuration advertises must not matter.
                                       "-Djava.rmi.server.hostname=broker-0.example.invalid",
                                       std::string(JMX_CLIENT_TEST_DIR) + "/Beans.java"};
        std::vector<char*> argv;
        for (auto& word : words) {
            argv.push_back(word.data());
        }
        argv.push_back(nullptr);
        std::array<int, 2> input{};
        std::array<int, 2> output{};
        if (::pipe2(input.data(), O_CLOEXEC) != 0 || ::pipe2(output.data(), O_CLOEXEC) != 0) {
            return;
        }
        posix_spawn_file_actions_t actions;
        ::posix_spawn_file_actions_init(&actions);
        ::posix_spawn_file_actions_adddup2(&actions, input[0], 0);
        ::posix_spawn_file_actions_adddup2(&actions, output[1], 1);
        if (::posix_spawnp(&pid_, argv[0], &actions, nullptr, argv.data(), environ) != 0) {
            pid_ = 0;
        }
        ::posix_spawn_file_actions_destroy(&actions);
        ::close(input[0]);
        ::close(output[1]);
        input_ = input[1];
        std::array<char, 16> line{};
        ready_ = ::read(output[0], line.data(), line.size()) > 0;
        ::close(output[0]);
    }
    ~BeansJvm() {
        ::close(input_);
        if (pid_ > 0) {
            ::kill(pid_, SIGKILL);
            ::waitpid(pid_, nullptr, 0);
        }
    }
    BeansJvm(const BeansJvm&) = delete;
    BeansJvm& operator=(const BeansJvm&) = delete;

    pid_t pid() const { return pid_; }
    bool ready() const { return ready_; }

  private:
    pid_t pid_ = 0;
    int input_ = -1;
    bool ready_ = false;
};

}  // namespace ballast::agent::jmx::test
