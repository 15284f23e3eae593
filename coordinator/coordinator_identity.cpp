#include "coordinator/coordinator_identity.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "common/net/address.hpp"

namespace ballast::coordinator {

Result<CoordinatorIdentity> parse_coordinator_identity(std::string_view json) {
    TRY(const auto root, parse_json(json));
    const JsonView view(root);
    TRY_VOID(view.only({"cluster", "address", "nodes", "pki", "metrics_port"}));
    CoordinatorIdentity identity;
    TRY(identity.cluster, view.string("cluster"));
    TRY(identity.address, address_in(view));
    TRY(identity.pki, view.string_or("pki", "pki"));
    TRY(identity.nodes, nodes_in(view));
    TRY(const auto port, view.integer_or("metrics_port", identity.metrics_port));
    if (port <= 0 || port > UINT16_MAX) {
        return fail(ErrorKind::invalid, "/metrics_port must be a port number from 1 to 65535");
    }
    identity.metrics_port = static_cast<std::uint16_t>(port);
    return identity;
}

}  // namespace ballast::coordinator
