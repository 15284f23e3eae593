// One pass that makes Kafka's topics, users, ACLs and quotas as they are declared.
#pragma once

#include "coordinator/admin/declared/declaration_report.hpp"
#include "coordinator/admin/declared/declared_state.hpp"
#include "coordinator/admin/kafka_admin.hpp"

namespace ballast {

struct PassOptions {
    // A file that somebody applies now. Without it, the pass uses the stored declarations.
    std::optional<document::Declarations> file = {};
    bool is_preview = false;  // Kafka only validates the changes, and the file is not stored.
    bool validates = true;    // Otherwise, a preview only reads.
    std::string active_operation = {};
    bool holds_topics =
        false;  // New topics wait for the brokers that this operation adds or removes.
    // An operation adds the authorizer, and keeps it open only until the declared ACLs exist.
    bool is_about_to_deny = false;
};

// Plans all changes, records their consents, and then makes them. Each of the two phases stops
// after 15 s and reports the rest as waiting. It only lists the reassignments that are needed.
// Blocks. Errors: those of the store, if the declarations could not be read or stored.
Result<DeclarationReport> run_declaration_pass(DeclarationStore& store, KafkaAdmin& kafka,
                                               const Clock& clock, const PassOptions& options);

}  // namespace ballast
