#include "coordinator/state/newest_version.hpp"

#include <fmt/format.h>

#include <array>

#include "common/base/display_width.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/base/version.hpp"

namespace ballast {
namespace {

// In the order of VersionRecord.
constexpr std::array kVersionRecords{"coordinator/newest-version", "host-service/newest-version"};

std::string recorded_version(const std::filesystem::path& file) {
    constexpr std::size_t kLongestRecord = 100;
    const std::string record(trim(read_file(file, kLongestRecord).value_or("")));
    return record.substr(0, record.find(' '));  // 0.5.0 may have appended a remark.
}

Result<void> record_version(const std::filesystem::path& file, std::string_view newest) {
    return write_file_durably(file, fmt::format("{}\n", newest), kPrivateFile);
}

}  // namespace

Error downgrade_refusal(std::string_view fact, std::string_view newer, std::string_view command) {
    return {ErrorKind::refused,
            fmt::format("{} Ballast {}, which is newer than this {}; install the current package "
                        "here, or to go back on purpose, run `ballast {} --allow-downgrade`",
                        fact, printable(newer), version(), command),
            "DOWNGRADE_REFUSED"};
}

std::string newest_version(const ClusterFolder& folder) {
    std::string newest;
    for (const auto* const name : kVersionRecords) {
        if (auto recorded = recorded_version(folder.root / name);
            is_newer_version(recorded, newest)) {
            newest = std::move(recorded);
        }
    }
    return newest;
}

Result<void> check_not_downgraded(const ClusterFolder& folder, std::string_view command) {
    const auto newest = newest_version(folder);
    return is_newer_version(newest, version())
               ? std::unexpected(downgrade_refusal("this cluster has run with", newest, command))
               : Result<void>();
}

Result<void> remember_version(const ClusterFolder& folder, VersionRecord record) {
    const auto file = folder.root / kVersionRecords.at(static_cast<std::size_t>(record));
    return is_newer_version(version(), recorded_version(file)) ? record_version(file, version())
                                                               : Result<void>();
}

Result<void> accept_downgrade(const ClusterFolder& folder, std::string_view to) {
    for (const auto* const name : kVersionRecords) {
        if (is_newer_version(recorded_version(folder.root / name), to)) {
            TRY_VOID(record_version(folder.root / name, to));
        }
    }
    return {};
}

}  // namespace ballast
