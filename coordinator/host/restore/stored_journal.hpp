// The operation journal as a backup holds it: JSON in the format of GET /v1/journal.
#pragma once

#include <string>
#include <vector>

#include <set>
#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// The journal that the next coordinator in this directory would start with; empty if there is none.
// Errors: refused (JOURNAL_IN_USE: a coordinator is running), invalid, io.
Result<std::string> read_stored_journal(const ClusterFolder& folder);

// The files that hold it, as paths below the cluster directory.
std::vector<std::string> stored_journal_files(const ClusterFolder& folder);
// The file from which a starting coordinator imports a journal.
std::string imported_journal_path();

struct RestoredJournal {
    std::string text;
    std::vector<std::string> cancelled;  // operation IDs
};
// Cancels every unfinished operation, because it may have ended long ago. Errors: invalid.
Result<RestoredJournal> without_unfinished_operations(const std::string& journal, WallTime at);

// The IDs of the operations that `journal` records and `other` lacks or records differently. Those
// that `other` is too new to remember do not count. Either can be empty. Errors: invalid.
Result<std::vector<std::string>> operations_not_in(const std::string& journal,
                                                   const std::string& other);

// Asks the coordinator if it is running, and otherwise reads the stored journal.
Result<std::string> current_journal(const ClusterFolder& folder);
// As coordinator::incomplete_revisions(). A journal that cannot be read has none.
std::set<std::string> incomplete_revisions_in(const std::string& journal);

// Returns the newest revision in a journal that a coordinator has exported. Errors: invalid.
Result<document::Document> journaled_configuration(const std::string& journal);

}  // namespace ballast
