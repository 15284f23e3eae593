#include "coordinator/event_log.hpp"

#include <json/value.h>

#include <fstream>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/cluster/file_name.hpp"
#include "common/document/secret_mask.hpp"

namespace ballast::coordinator {
void EventLog::add(WallTime at, const std::string& message, const std::string& by) const {
    Json::Value entry;
    entry["ts"] = to_rfc3339(at, true);
    entry["level"] = "INFO";
    entry["logger"] = "ballast";
    // In Kubernetes, the file is copied into a ConfigMap.
    entry["message"] = log_text_without_secrets(message);
    entry["fields"]["kind"] = "cluster";
    if (!by.empty()) {
        entry["fields"]["by"] = by;
    }
    if (!make_folders(folder_, kPrivateFolder)) {
        return;
    }
    const auto file = folder_ / file_name::kEvents;
    std::error_code error;
    if (const auto size = std::filesystem::file_size(file, error); !error && size >= most_) {
        std::filesystem::rename(file, folder_ / "events.log.1", error);
    }
    std::ofstream(file, std::ios::app) << to_json(entry) << '\n';
}

}  // namespace ballast::coordinator
