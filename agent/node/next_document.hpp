// A new document for a node that runs: offered first, taken when the JVM is started anew, and given
// up for the one of before where the node cannot start by it.
#pragma once

#include <string>

#include "agent/recovery/exit_facts.hpp"
#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// Takes the place of an earlier offer. `command` is the restart that takes it; empty: the next
// start does, whatever the reason. Durable when it returns. Errors: io.
Result<void> offer_document(const NodeFolder& folders, const std::string& command,
                            const document::Document& document, FileCalls& calls = system_files());

// If `document` is the accepted configuration, removes any offer durably and returns true, so that
// the next start changes nothing. Errors: io.
Result<bool> withdraw_offer_if_current(const NodeFolder& folders,
                                       const document::Document& document,
                                       FileCalls& calls = system_files());

struct Offer {
    std::string command;
    document::Document document;
};
// Errors: not_found (there is none), invalid, io.
Result<Offer> load_offer(const NodeFolder& folders);

// Before a start: the node runs by the offer from now on. May be repeated after a crash at any
// step. Errors: io.
Result<void> take_offer(const NodeFolder& folders, const Offer& offer,
                        FileCalls& calls = system_files());

// It served: there is no way back any more.
void keep_taken_document(const NodeFolder& folders);

// Another document is accepted without a running node: neither an offer nor a way back counts any
// more.
void forget_new_documents(const NodeFolder& folders);

// After the end of a JVM that never served. True: its document was new, and the one of before is
// accepted again. An exit of unknown cause counts the second time. With a new version of Kafka or
// ZooKeeper every exit counts at once, and an excused one the second time. Errors: io.
Result<bool> give_up_document(const NodeFolder& folders, const ExitVerdict& verdict,
                              FileCalls& calls = system_files());

}  // namespace ballast::agent
