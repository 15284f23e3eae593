// The previews of changes that have no other plan: drains, the stop and start of nodes, and the
// steering and rollback of operations.
#pragma once

#include <json/value.h>

#include <string>
#include <vector>

#include "coordinator/api/routes.hpp"
#include "coordinator/plan/stops/requested_stop.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::coordinator {

Preview stop_preview(const ClusterView& view, const std::vector<std::string>& nodes,
                     const StopVerdict& verdict);

std::vector<ApiOperation> make_preview_rows(ApiParts& parts);

}  // namespace ballast::coordinator
