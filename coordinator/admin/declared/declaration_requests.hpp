// Previews and replaces the declarations for a request. All of it blocks.
#pragma once

#include <string>

#include "common/document/declarations.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/declared/declaration_pass.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast {

struct PassAnswer {
    api::DeclarationReport report;
    std::string event = {};  // It lists what was done.
};

// Pure.
PassAnswer pass_answer(DeclarationReport report, const PassOptions& options);

// Errors of these three: as run_declaration_pass().
Result<PassAnswer> answer_with_pass(const AdminCluster& cluster, DeclarationStore& store,
                                    PassOptions options);
Result<PassAnswer> preview_declarations(const AdminCluster& cluster, document::Declarations wanted,
                                        bool validates);
// Errors also: CHANGED_MEANWHILE, KEPT_BY_CHART.
Result<PassAnswer> replace_declarations(const AdminCluster& cluster, document::Declarations wanted,
                                        const std::string& against);

// Errors: refused (KEPT_BY_CHART).
Result<void> check_not_kept_by_chart(const ClusterFolder& folder,
                                     const document::Declarations& wanted);
// Whether new declarations may be derived from the stored ones. Errors: refused
// (DECLARATIONS_OUTDATED).
Result<void> check_declarations_usable(const AdminCluster& cluster);
// `against` is the digest of the declarations that `wanted` is based on, or empty. Errors: refused
// (CHANGED_MEANWHILE).
Result<void> check_declarations_base(const document::Declarations& stored,
                                     const document::Declarations& wanted,
                                     const std::string& against);

}  // namespace ballast
