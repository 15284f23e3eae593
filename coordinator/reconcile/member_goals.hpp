// Turns a request to scale or to migrate into a goal, or refuses it. Pure.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/model/instances.hpp"
#include "coordinator/operations/journal/staged.hpp"

namespace ballast::coordinator {

// `asked` has the role, the number of replicas and the options; its `leaving` names the brokers
// that go before those with the highest IDs, and its `joining` may name new brokers. Errors:
// invalid, refused (also NOTHING_TO_DO).
Result<Goal> scale_goal(Goal asked, const document::Document& present, const ClusterView& view,
                        const Instances& instances);

// `asked` has the step (kraft, revert or finalize) and the options. Errors: invalid, refused (also
// NOTHING_TO_DO, NOT_SAFE and NOT_KNOWN).
Result<Goal> migration_goal(Goal asked, const document::Document& present, const ClusterView& view,
                            const Instances& instances);

// For a request that removes nodes, and whose `remove` is null.
std::string default_removal_warning(const Goal& goal);

}  // namespace ballast::coordinator
