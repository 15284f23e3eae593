#include "coordinator/cli/stale_revision.hpp"

#include <set>

namespace ballast::cli {

std::vector<std::string> overwritten_changes(const std::vector<document::Document>& history,
                                             const document::Document& wanted) {
    const auto key_of = [](const std::string& change) {
        return change.substr(0, change.find(':'));
    };
    std::set<std::string> touched;
    for (const auto& change : document::differences(history.back(), wanted)) {
        touched.insert(key_of(change));
    }
    std::vector<std::string> changes;
    for (auto newer = history.size() - 1; newer > 0; --newer) {
        for (const auto& change : document::differences(history[newer - 1], history[newer])) {
            if (touched.erase(key_of(change)) != 0) {
                changes.push_back(change);
            }
        }
    }
    return changes;
}

}  // namespace ballast::cli
