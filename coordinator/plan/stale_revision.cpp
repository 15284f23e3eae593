#include "coordinator/plan/stale_revision.hpp"

#include <fmt/format.h>

#include <set>

#include "common/base/text.hpp"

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

std::string why_stale(const BaseRevision& base,
                      const Result<std::vector<document::Document>>& history,
                      const document::Document& wanted) {
    const auto overwritten =
        history ? overwritten_changes(*history, wanted) : std::vector<std::string>();
    if (history && overwritten.empty() && !base.file.empty()) {
        return {};
    }
    auto words = base.file.empty() ? fmt::format("--against names revision {}", base.number)
                                   : fmt::format("{} is based on revision {} (see its first line)",
                                                 base.file, base.number);
    words += ", but the current revision is " + base.current;
    if (!history) {
        words += ". The changes since then were not compared: " + history.error().message;
    } else if (!overwritten.empty()) {
        words += ". Applying it would overwrite these newer changes: " + join(overwritten, "; ");
    }
    return words;
}

}  // namespace ballast::coordinator
