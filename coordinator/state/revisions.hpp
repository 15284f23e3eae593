// Every document that the cluster ran by, numbered, with who put it in force, when and why.
#pragma once

#include <json/forwards.h>

#include <vector>

#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "coordinator/model/revision.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

constexpr int kMostRevisions = 100;  // older ones are forgotten

// Oldest first; the last one is in force. Errors: not_found (the cluster has no document), invalid,
// io.
Result<std::vector<coordinator::Revision>> read_revisions(const ClusterFolder& folder);

// Keeps the document in force, where the last revision is another one. Durable when it returns.
// Errors: as read_revisions().
Result<void> keep_revision(const ClusterFolder& folder, const coordinator::RevisionNote& note,
                           FileCalls& calls = system_files());

// Those that another machine kept, as GET /v1/journal tells them, where there are none of these
// numbers yet. Errors: invalid, io.
Result<void> take_revisions(const ClusterFolder& folder, const Json::Value& journal);

// Puts another document in force; the one of before is kept, too. After a crash at any step either
// is in force and known. Errors: as above.
Result<void> change_document(const ClusterFolder& folder, const document::Document& document,
                             const coordinator::RevisionNote& note,
                             FileCalls& calls = system_files());

// Puts a configuration in force as the revision of that number, which is at least the current one.
// After a crash at any step, the previous configuration has no higher number than before.
Result<void> change_document_to(const ClusterFolder& folder, const document::Document& document,
                                int number, const coordinator::RevisionNote& note,
                                FileCalls& calls = system_files());

// Returns the path below the cluster directory and the content of a revision's file.
std::pair<std::string, std::string> revision_file(const coordinator::Revision& revision);

}  // namespace ballast
