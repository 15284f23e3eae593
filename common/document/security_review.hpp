// Settings of TLS and authentication that would be ignored, lock clients out or stop a broker.
#pragma once

#include "common/document/checks.hpp"

namespace ballast::document {

// Refuses only what is new: a problem that `accepted` (null: a new cluster) has too is a warning.
void review_security(const Document& document, const Document* accepted, Findings& refused,
                     Findings& warnings);

}  // namespace ballast::document
