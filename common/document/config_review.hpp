// What the tables of Kafka's and ZooKeeper's keys say of a document's `config:`.
#pragma once

#include "common/document/checks.hpp"

namespace ballast::document {

// The only setting outside Ballast's own whose value is the name of a listener.
inline constexpr const char* kRemoteLogListenerKey = "remote.log.metadata.manager.listener.name";

// Refuses only what is new: what stands so in `accepted` (null: no such document) is a warning, and
// so is all that a plug-in may want as it is.
void review_config(const Document& document, const Document* accepted, Findings& refused,
                   Findings& warnings);

}  // namespace ballast::document
