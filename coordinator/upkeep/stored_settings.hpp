// The dynamic broker settings as the metadata quorum stores them, for when brokers cannot answer.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <functional>

#include "common/agent_api/agent.hpp"
#include "common/agent_api/dynamic_settings.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

// Asks the agents of up to three brokers, and first those whose copy of the metadata is likely to
// be the newest. Secrets are masked. The view is read before the first wait. Errors: unreachable.
boost::asio::awaitable<Result<agent_api::DynamicSettings>> ask_stored_settings(
    const ClusterView& view, std::function<agent_api::Agent*(const std::string&)> agent_of);

}  // namespace ballast::coordinator
