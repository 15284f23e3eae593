// What Kafka kept beside records before each of the last operations: a file for each.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/files.hpp"
#include "common/base/result.hpp"

namespace ballast::coordinator {

// Whether this stored name is that of an export: an operation's ID, or kBeforeMigration.
bool is_export_name(std::string_view name);

// Which of these operations are the oldest beyond so many; by the number behind the last "-". Pure.
std::vector<std::string> beyond_newest(std::vector<std::string> operations, std::size_t most);

// There is none of the time before this operation; so many are kept.
Error not_kept(std::string_view operation, std::size_t most);

class KeptInventories {
  public:
    static constexpr std::size_t kMost = 20;

    explicit KeptInventories(std::filesystem::path folder, FileCalls& calls = system_files())
        : folder_(std::move(folder)), calls_(&calls) {}

    // Durable when it returns; older ones are forgotten. Errors: io.
    Result<void> keep(std::string_view operation, const std::string& text);
    // Errors: not_found, io.
    Result<std::string> read(std::string_view operation) const;

  private:
    std::filesystem::path folder_;
    FileCalls* calls_;

    std::filesystem::path file_of(std::string_view operation) const;
};

// In place of an operation's id: what ZooKeeper had, kept for longer than any other.
inline constexpr std::string_view kBeforeMigration = "migration";

}  // namespace ballast::coordinator
