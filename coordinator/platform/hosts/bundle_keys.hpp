// The keys of the cluster configuration that host bundles deliver. All others change only through
// `ballast apply`. Pure.
#pragma once

#include "common/base/result.hpp"
#include "common/document/document.hpp"

namespace ballast {

// `current` with the keys of `bundle` that a node reads only when its service starts: jvm.home,
// logging.format and metrics.
document::Document with_startup_keys(document::Document current, const document::Document& bundle);

// The same, and with the bundle's node counts, broker IDs and racks. The counts begin or end a
// KRaft migration; its phases stay with the coordinator. Errors: refused (the counts do not fit
// `current`).
Result<document::Document> with_bundle_keys(const document::Document& current,
                                            const document::Document& bundle);

}  // namespace ballast
