// The version by which brokers of several versions speak to each other. A cluster that has gone to
// a new one has no way back, so it changes only when somebody names it.
#pragma once

#include <string>
#include <string_view>

#include "common/document/document.hpp"

namespace ballast::document {

inline constexpr const char* kProtocolKey = "inter.broker.protocol.version";

// "3.9" of "3.9.2" and of "3.9-IV0".
std::string minor_version(std::string_view version);
// Compares the minor versions of two versions.
bool is_older_minor(std::string_view version, std::string_view than);
// Kafka's own one where the document names none.
std::string protocol_version(const Document& document);

// `wanted` with the protocol by which the cluster runs written down, where the version changes or
// it was written down before, and `wanted` names none.
Document with_protocol_kept(const Document& present, Document wanted);

}  // namespace ballast::document
