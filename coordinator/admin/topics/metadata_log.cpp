#include "coordinator/admin/topics/metadata_log.hpp"

#include <algorithm>
#include <filesystem>

namespace ballast {

std::vector<std::string> metadata_log_keys() {
    return {"process.roles", "metadata.log.dir", "log.dirs"};
}

std::optional<MetadataLog> metadata_log_in(std::string_view dir,
                                           const std::vector<kafka::ConfigEntry>& settings) {
    const auto setting = [&](std::string_view key) {
        const auto entry = std::ranges::find(settings, key, &kafka::ConfigEntry::name);
        return entry == settings.end() ? std::string() : entry->value.value_or("");
    };
    const auto roles = setting("process.roles");
    auto path = setting("metadata.log.dir");
    if (path.empty()) {  // Kafka then takes the first log directory
        const auto dirs = setting("log.dirs");
        path = dirs.substr(0, dirs.find(','));
    }
    while (dir.size() > 1 && dir.ends_with('/')) {
        dir.remove_suffix(1);
    }
    if (roles.empty() || (path != dir && std::filesystem::path(path).filename() != dir)) {
        return std::nullopt;
    }
    return MetadataLog{.dir = std::move(path), .of_controller = roles.contains("controller")};
}

}  // namespace ballast
