// The plan of a change of the cluster configuration: what differs, in which parts it is applied,
// and which effects need a consent. The preview shows it, and the gate judges a request by it.
// Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/changes/stale_revision.hpp"

namespace ballast::coordinator {

// The first line of a configuration names another revision than the current one.
struct OlderBase {
    BaseRevision revision;
    Result<std::vector<std::string>> overwritten;
};

struct Scaling {
    Role role = Role::kafka;
    int replicas = 0;
    DocumentChange::Difference difference = {};
    std::vector<std::string> leaving = {};
    std::vector<std::string> joining = {};
    bool leaves_combined_mode = false;
};

struct ChangePlan {
    // With a scaling, these two have the members during the change of the settings.
    document::Document present;
    document::Document wanted;
    DocumentChange change = {};
    // It is set if a scaling could make the change. Unless `scales`, that is refused in `change`.
    std::optional<Scaling> scaling = {};
    bool scales = false;
    std::string continues = {};  // This unfinished operation makes the scaling already.
    guard::Effects effects = {};
    std::optional<OlderBase> base = {};
    std::vector<document::Problem> warnings = {};  // of the validation of `wanted`
    std::string against = {};                      // These are the hashes of the whole change.
    std::string revision = {};

    bool configures() const { return !change.differences.empty(); }
};

// Finds a changed number of nodes, and if the request accepts that, separates it from the settings.
ChangePlan plan_members(document::Document present, document::Document wanted,
                        const OperationRequest& request);

// The effects of the scaling itself.
guard::Effects effects_of(const Scaling& scaling);

// Names the errors that have stopped earlier attempts at this revision, or any recent operation.
// Only a consent makes the next attempt ignore them.
guard::Effects earlier_error_effects(const OperationBook& book, const ClusterView& view,
                                     const std::string& revision, WallTime now);

// Checks the consent of the request, and gives it the errors that this excuses. Errors: as
// guard::check_risks().
Result<void> take_consent(const guard::Effects& effects, OperationRequest& request);

// The answer for the plan, without its preview.
api::Diff diff_of(const ChangePlan& plan, const ClusterView& view, const OperationBook& book);

// Adds the declared entries that differ, and what a pass over them would do.
void add_declarations(api::Diff& diff, const document::Declarations& stored,
                      const document::Declarations& wanted, api::DeclarationReport report);

}  // namespace ballast::coordinator
