#include "agent/facts/checkpoint_files.hpp"

#include <algorithm>
#include <array>

#include "agent/facts/log_dir.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

constexpr std::array<std::string_view, 4> kOfDir{
    "recovery-point-offset-checkpoint", "log-start-offset-checkpoint",
    "replication-offset-checkpoint", "cleaner-offset-checkpoint"};

// Without the empty one behind the last line feed.
std::vector<std::string_view> lines_of(std::string_view text) {
    auto lines = split(text, '\n');
    if (!lines.empty() && lines.back().empty()) {
        lines.pop_back();
    }
    return lines;
}

// "orders 0 4711", "3 4711"
bool is_entry(std::string_view line) {
    const auto words = split(line, ' ');
    return (words.size() == 2 || words.size() == 3) &&
           std::ranges::all_of(words.end() - 2, words.end(),
                               [](auto word) { return parse_integer(word).has_value(); });
}

// The value of "version: 0".
std::string_view value_of(std::string_view line, std::string_view key) {
    return line.starts_with(key) && line.substr(key.size()).starts_with(": ")
               ? trim(line.substr(key.size() + 1))
               : std::string_view();
}

}  // namespace

bool is_whole_checkpoint(std::string_view text) {
    const auto lines = lines_of(text);
    if (lines.empty()) {
        return true;
    }
    if (!parse_integer(lines[0])) {
        return false;
    }
    if (lines.size() == 1) {
        return true;
    }
    const auto count = parse_integer(lines[1]);
    return count && *count == static_cast<std::int64_t>(lines.size()) - 2 &&
           std::all_of(lines.begin() + 2, lines.end(), is_entry);
}

bool is_whole_partition_metadata(std::string_view text) {
    constexpr std::size_t kIdLength = 22;  // 16 bytes in Base64
    const auto lines = lines_of(text);
    return lines.size() >= 2 && parse_integer(value_of(lines[0], "version")) &&
           value_of(lines[1], "topic_id").size() == kIdLength;
}

std::vector<fs::path> find_damaged_checkpoints(std::span<const fs::path> log_dirs, std::size_t most,
                                               const std::function<bool()>& may_go_on) {
    std::vector<fs::path> damaged;
    const auto look = [&](const fs::path& file, bool (*is_whole)(std::string_view)) {
        if (damaged.size() < most && may_go_on()) {
            if (const auto text = read_file(file); text && !is_whole(*text)) {
                damaged.push_back(file);
            }
        }
    };
    for (const auto& dir : log_dirs) {
        for (const auto name : kOfDir) {
            look(dir / name, is_whole_checkpoint);
        }
        std::error_code error;
        auto entry = fs::directory_iterator(dir, error);
        for (; !error && entry != fs::directory_iterator() && may_go_on(); entry.increment(error)) {
            if (is_partition_folder(entry->path().filename().string())) {
                look(entry->path() / "leader-epoch-checkpoint", is_whole_checkpoint);
                look(entry->path() / "partition.metadata", is_whole_partition_metadata);
            }
        }
    }
    return damaged;
}

}  // namespace ballast::agent
