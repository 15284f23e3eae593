// Compares a requested cluster configuration with the current one, and checks the change.
#pragma once

#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/changes/stale_revision.hpp"
#include "coordinator/reconcile/gate/gate.hpp"

namespace ballast::coordinator {

// The first line of a configuration names another revision than the current one.
struct OlderBase {
    BaseRevision revision;
    Result<std::vector<std::string>> overwritten;
};

struct ReviewedChange {
    document::Document present;
    document::Document wanted;
    DocumentChange change;
    std::optional<OlderBase> base = {};
    std::optional<Role> scaled = {};  // This is set if only the number of its nodes changes.
    std::vector<document::Problem> warnings = {};  // of the validation of `wanted`
    std::vector<std::string> client_errors = {};   // Each names clients that would be cut off.
};

// Refuses an invalid text, and an `against` other than 0 that is not the current revision.
boost::asio::awaitable<Gated<ReviewedChange>> review_change(GateParts& parts, std::string text,
                                                            int against,
                                                            Asker asker = Asker::person);

// Replaces the refusal of a changed node count by the verdict on the scale operation. Returns notes
// for the user.
boost::asio::awaitable<std::vector<std::string>> review_as_scale(GateParts& parts,
                                                                 ReviewedChange& reviewed,
                                                                 Role role);

// These are the first and the last checks of settle_document(), which a preview repeats.
Gated<void> check_base(const GateParts& parts, const ReviewedChange& reviewed, int against);
Gated<OperationRequest> settle_reviewed(const GateParts& parts, const ReviewedChange& reviewed,
                                        OperationRequest request);

// Completes a request to apply `work.document.text` with its steps and the nodes that restart.
boost::asio::awaitable<Gated<OperationRequest>> settle_document(GateParts& parts,
                                                                OperationRequest request,
                                                                Asker asker);

// Plans the reset of dynamic broker settings, and checks its consent.
boost::asio::awaitable<Gated<OperationRequest>> settle_reset(GateParts& parts,
                                                             OperationRequest request);

}  // namespace ballast::coordinator
