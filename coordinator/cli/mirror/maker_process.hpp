// The JVM of MirrorMaker. It shares the terminal of `mirror run`, and dies with it.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::cli {

class MakerProcess {
  public:
    // `home` is the flag, and may be empty. Errors: not_found.
    static Result<std::vector<std::string>> find_command(const std::filesystem::path& home);

    explicit MakerProcess(std::vector<std::string> command) : command_(std::move(command)) {}
    MakerProcess(const MakerProcess&) = delete;
    MakerProcess& operator=(const MakerProcess&) = delete;
    ~MakerProcess() { stop(); }

    // Errors: io.
    Result<void> start(const std::string& settings);
    bool runs();
    // It gets some time to store its positions.
    void stop();

  private:
    std::vector<std::string> command_;
    pid_t pid_ = 0;
};

}  // namespace ballast::cli
