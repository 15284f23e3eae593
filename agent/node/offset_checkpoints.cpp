// Source: CheckpointFile and OffsetCheckpointFile of Kafka 3.9. A file has the version 0, the
// number of entries, and then a line such as "orders 3 4711" for each entry.
#include "agent/node/offset_checkpoints.hpp"

#include <fmt/format.h>

#include <optional>

#include "agent/facts/durable_folder.hpp"
#include "common/base/text.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kLargestCheckpoint = std::size_t{256} << 20U;

std::string checkpoint_line_start(const std::string& partition) {
    auto start = "\n" + partition + " ";
    start[start.rfind('-')] = ' ';
    return start;
}

// Returns nothing if the file has no such entry, or a header with which Kafka uses none.
std::optional<std::string> without_checkpoint_entry(std::string_view text,
                                                    const std::string& partition) {
    constexpr std::string_view kVersion = "0\n";
    const auto entries = text.find('\n', kVersion.size());
    const auto line = text.find(checkpoint_line_start(partition));
    if (!text.starts_with(kVersion) || line == std::string_view::npos || line < entries) {
        return std::nullopt;
    }
    const auto count = parse_integer(text.substr(kVersion.size(), entries - kVersion.size()));
    if (!count) {
        return std::nullopt;
    }
    const auto next = text.find('\n', line + 1);
    return fmt::format("{}{}{}{}", kVersion, *count - 1, text.substr(entries, line - entries),
                       next == std::string_view::npos ? "\n" : text.substr(next));
}

}  // namespace

std::int64_t checkpointed_offset(const fs::path& file, const std::string& partition) {
    const auto start = checkpoint_line_start(partition);
    const auto text = read_file(file, kLargestCheckpoint).value_or("");
    const auto line = text.find(start);
    if (line == std::string::npos) {
        return 0;
    }
    const auto rest = std::string_view(text).substr(line + start.size());
    return parse_integer(rest.substr(0, rest.find('\n'))).value_or(0);
}

Result<void> remove_from_checkpoints(const fs::path& log_dir, const std::string& partition,
                                     const fs::path& kept, FileCalls& calls) {
    for (const auto* const name :
         {kCleanerCheckpoint, kReplicationCheckpoint, "recovery-point-offset-checkpoint",
          "log-start-offset-checkpoint"}) {
        const auto text = read_file(log_dir / name, kLargestCheckpoint);
        if (!text && text.error().kind != ErrorKind::not_found) {
            return std::unexpected(text.error());
        }
        const auto rest = without_checkpoint_entry(text.value_or(""), partition);
        if (!rest) {
            continue;
        }
        TRY_VOID(make_folders(kept, kPrivateFolder));
        TRY_VOID(sync_folder(kept.parent_path(), calls));
        TRY_VOID(write_file_durably(kept / name, *text, kPrivateFile, calls));
        TRY_VOID(write_file_durably(log_dir / name, *rest, 0644, calls));
    }
    return {};
}

}  // namespace ballast::agent
