// The agents of a cluster: HTTPS with the operator's certificate that `ballast up` made.
#pragma once

#include "common/agent_api/agent.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Errors of the first two: not_found (the cluster has no certificates yet), invalid, io.
Result<tls::Context> operator_context(const ClusterFolder& folder);
Result<agent_api::Agents> agents_of(const ClusterFolder& folder);
agent_api::Agents agents_with(tls::Context context, CoordinatorPlacement placement = {});
// For a coordinator on a host, which has the CA key but no operator certificate. It issues one that
// is valid for five minutes and is not kept. Errors: as above.
Result<agent_api::Agents> agents_as_temporary_operator(const ClusterFolder& folder,
                                                       std::string_view caller = "operator");
// Whichever of these two works. Errors: refused.
Result<agent_api::Agents> operator_agents(const ClusterFolder& folder);

}  // namespace ballast
