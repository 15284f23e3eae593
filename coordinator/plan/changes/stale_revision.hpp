// A configuration file that is based on an older revision than the current one.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "coordinator/model/revision.hpp"

namespace ballast::coordinator {

// `history` has every revision from the base of `wanted` to the current one, oldest first, and is
// not empty. Returns the latest change to each key that applying `wanted` would undo or overwrite.
// A key that was changed and then rolled back counts. If there are none, nobody's work is lost.
std::vector<std::string> overwritten_changes(const std::vector<document::Document>& history,
                                             const document::Document& wanted);

// The same for the stored revisions from number `base` on. Errors: not_found, invalid.
Result<std::vector<std::string>> overwritten_since(const std::vector<Revision>& revisions, int base,
                                                   const document::Document& wanted);

struct BaseRevision {
    int number = 0;
    std::string file;     // whose first line names it; empty if `--against` does
    std::string current;  // the current revision, in words
};

// Why a configuration must not replace the current one. Empty if it already has every change
// since its base. `--against` makes no such allowance.
std::string why_stale(const BaseRevision& base,
                      const Result<std::vector<std::string>>& overwritten);

}  // namespace ballast::coordinator
