// Keeps Kafka's topics, users, ACLs and quotas as they are declared: it applies the declarations
// when they change and every 30 s, starts the reassignments that they need, and reports the rest.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/admin_work.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

struct DeclarationParts {
    UpkeepParts upkeep;
    ClusterFolder folder;
    const OperationBook& book;
    Administer administer;
    std::function<boost::asio::awaitable<Result<Operation>>(OperationRequest)> begin;
};

// For as long as the event loop runs.
boost::asio::awaitable<void> keep_declarations(DeclarationParts parts);

}  // namespace ballast::coordinator
