// The checks of `ballast apply`, for a configuration change that `ballast up` makes.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/cli/up/options.hpp"
#include "coordinator/model/revision.hpp"
#include "coordinator/plan/changes/document_change.hpp"

namespace ballast::cli {

// `revisions` is what read_revisions() returns. `file_revision` is the number in the first line of
// the file, or 0. Errors: refused, if --against does not name the current revision, or if `wanted`
// could overwrite a change that is newer than the file.
Result<void> check_base_revision(const std::vector<coordinator::Revision>& revisions,
                                 const document::Document& wanted, int file_revision,
                                 const UpOptions& options);

// The difference, followed by its risks in parentheses.
std::string with_risks(const coordinator::DocumentChange::Difference& difference);

void show_offline_change(const coordinator::DocumentChange& change,
                         const std::vector<document::DeclarationChange>& declared,
                         Terminal& terminal);

// `irreversible` names a further step that cannot be undone, or is empty. Errors: as
// confirm_effects().
Result<void> confirm_offline_change(const coordinator::DocumentChange& change,
                                    std::string irreversible, const guard::Consent& given,
                                    Terminal& terminal);

}  // namespace ballast::cli
