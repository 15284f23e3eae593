#include "coordinator/host/client/clean_stop.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/host/client/suggestion.hpp"

namespace ballast {
namespace {

// Each agent writes its journal when it begins, and last when it ends.
bool has_run_since(const ClusterFolder& folder) {
    std::error_code error;
    const auto stopped = std::filesystem::last_write_time(folder.clean_stop(), error);
    if (error) {
        return true;
    }
    for (const auto& entry : std::filesystem::directory_iterator(folder.nodes(), error)) {
        std::error_code missing;
        const auto wrote =
            std::filesystem::last_write_time(NodeFolder{entry.path()}.journal(), missing);
        if (!missing && wrote > stopped) {
            return true;
        }
    }
    return false;
}

}  // namespace

Result<void> keep_clean_stop(const ClusterFolder& folder, WallTime now) {
    Json::Value root;
    root["since"] = to_rfc3339(now);
    TRY_VOID(make_folders(folder.coordinator().root, kPrivateFolder));
    return write_file_durably(folder.clean_stop(), to_json(root, true) + "\n", kPrivateFile);
}

Result<void> forget_clean_stop(const ClusterFolder& folder) {
    std::error_code error;
    std::filesystem::remove(folder.clean_stop(), error);
    return error ? std::unexpected(
                       system_error("cannot delete " + folder.clean_stop().string(), error.value()))
                 : Result<void>();
}

std::string clean_stop_of(const ClusterFolder& folder) {
    if (has_run_since(folder)) {
        return {};
    }
    const auto text = read_file(folder.clean_stop());
    const auto root = text ? parse_json(*text) : std::unexpected(text.error());
    const auto since = root ? JsonView(*root).string("since") : std::unexpected(root.error());
    return since && parse_rfc3339(*since) ? *since : "";
}

std::string stopped_words(std::string_view cluster, std::string_view since) {
    return fmt::format("{} was stopped by `ballast down` at {}; run `ballast up{}` to start it",
                       cluster, since, name_option(cluster));
}

}  // namespace ballast
