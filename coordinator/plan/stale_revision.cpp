#include "coordinator/plan/stale_revision.hpp"

#include <set>

namespace ballast::coordinator {

std::vector<std::string> overwritten_changes(const std::vector<document::Document>& history,
                                             const document::Document& wanted) {
    std::set<std::string> touched;
    for (const auto& change : document::changes(history.back(), wanted)) {
        touched.insert(change.key);
    }
    std::vector<std::string> changes;
    for (auto newer = history.size() - 1; newer > 0; --newer) {
        for (const auto& change : document::changes(history[newer - 1], history[newer])) {
            if (touched.erase(change.key) != 0) {
                changes.push_back(document::to_string(change));
            }
        }
    }
    return changes;
}

}  // namespace ballast::coordinator
