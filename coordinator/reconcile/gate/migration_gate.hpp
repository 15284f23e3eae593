// Plans and checks the steps of a migration to KRaft.
#pragma once

#include "coordinator/reconcile/gate/gate.hpp"

namespace ballast::coordinator {

struct MetadataComparison {
    std::size_t differences = 0;
    std::string summary;
};

// Compares what ZooKeeper had before the migration with what the brokers report now. Errors:
// not_found if the former was not saved; those of the brokers.
boost::asio::awaitable<Result<MetadataComparison>> compare_migrated_metadata(GateParts& parts);

// Finalizing cannot be undone, so lost metadata must be confirmed. Errors: refused.
boost::asio::awaitable<Result<void>> check_may_finalize(GateParts& parts,
                                                        const OperationRequest& request);

// Completes the request with the configuration of each phase.
boost::asio::awaitable<Gated<OperationRequest>> settle_migration(GateParts& parts,
                                                                 OperationRequest request);

}  // namespace ballast::coordinator
