// Applies a whole cluster.yaml, with its settings, members and declarations, for one request.
//
// The operation and the declarations are stored in two places, and a crash between the two writes
// must not leave half of a file applied. So the operation is journaled first, and has the text of
// the declarations until they are stored. Whoever finds that text there finishes the work. A file
// is refused before either write if somebody has replaced what it is based on.
#pragma once

#include <optional>
#include <string>

#include "common/document/document.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/reconcile/gate/gate.hpp"

namespace ballast::coordinator {

struct FileParts {
    OperationRequest request;  // Its text has no declarations.
    document::Declarations stored = {};
    std::optional<document::Declarations> declared = {};  // Without them, the stored ones stay.
    std::vector<document::Problem> warnings = {};
    bool has_same_settings = false;
    Result<void> allowed = {};  // With an error, the file can only be previewed.
};

// `against` is the digest of the declarations that the file is based on, or empty. Errors:
// INVALID_DOCUMENT, CHANGED_MEANWHILE.
boost::asio::awaitable<Gated<FileParts>> split_file(GateParts& parts, OperationRequest request,
                                                    std::string against);

// What the declarations would do. A failure to find that out is part of the report.
boost::asio::awaitable<api::DeclarationReport> plan_declarations(GateParts& parts,
                                                                 document::Declarations declared,
                                                                 bool validates);

struct AppliedFile {
    std::optional<Operation> operation;
    std::optional<api::DeclarationReport> declarations;
};

// Nothing has changed if it is refused.
boost::asio::awaitable<Gated<AppliedFile>> apply_file(GateParts& parts, OperationRequest request,
                                                      std::string against);

// Stores the declarations that such a request has left in the journal.
boost::asio::awaitable<void> finish_files(GateParts& parts);

}  // namespace ballast::coordinator
