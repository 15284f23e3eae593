#include "coordinator/admin/agents.hpp"

namespace ballast {

Result<tls::Context> operator_context(const ClusterFolder& folder) {
    return tls::client_context({.ca = folder.ca_certificate(),
                                .certificate = folder.operator_certificate(),
                                .key = folder.operator_key()});
}

agent_api::Agents agents_with(tls::Context context) {
    return [context = std::move(context)](const NodeIdentity& node) {
        return agent_api::make_http_agent({node.address, node.ports.control}, context);
    };
}

Result<agent_api::Agents> agents_of(const ClusterFolder& folder) {
    TRY(auto context, operator_context(folder));
    return agents_with(std::move(context));
}

}  // namespace ballast
