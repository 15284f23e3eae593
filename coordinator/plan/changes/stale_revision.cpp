#include "coordinator/plan/changes/stale_revision.hpp"

#include <fmt/format.h>

#include <algorithm>
#include "common/base/collect.hpp"
#include "common/base/text.hpp"

namespace ballast::coordinator {

namespace {

// The configuration of every revision from `base` to the current one, oldest first.
Result<std::vector<document::Document>> stored_history(const std::vector<Revision>& revisions,
                                                       int base) {
    auto revision = std::ranges::find(revisions, base, &Revision::number);
    if (revision == revisions.end()) {
        return fail(ErrorKind::not_found, fmt::format("there is no revision {}", base));
    }
    std::vector<document::Document> history;
    for (; revision != revisions.end(); ++revision) {
        auto stored = document::read_accepted(revision->text, "revision");
        if (!stored) {
            return fail(ErrorKind::invalid,
                        fmt::format("revision {} cannot be read", revision->number));
        }
        history.push_back(*std::move(stored));
    }
    return history;
}

}  // namespace

std::vector<std::string> overwritten_changes(const std::vector<document::Document>& history,
                                             const document::Document& wanted) {
    auto touched = to_set(document::changes(history.back(), wanted), &document::Change::key);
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

Result<std::vector<std::string>> overwritten_since(const std::vector<Revision>& revisions, int base,
                                                   const document::Document& wanted) {
    TRY(const auto history, stored_history(revisions, base));
    return overwritten_changes(history, wanted);
}

std::string why_stale(const BaseRevision& base,
                      const Result<std::vector<std::string>>& overwritten) {
    if (overwritten && overwritten->empty() && !base.file.empty()) {
        return {};
    }
    auto words = base.file.empty() ? fmt::format("--against names revision {}", base.number)
                                   : fmt::format("{} is based on revision {} (see its first line)",
                                                 base.file, base.number);
    words += ", but the current revision is " + base.current;
    if (!overwritten) {
        words += ". The changes since then were not compared: " + overwritten.error().message;
    } else if (!overwritten->empty()) {
        words += ". Applying it would overwrite these newer changes: " + join(*overwritten, "; ");
    }
    return words;
}

}  // namespace ballast::coordinator
