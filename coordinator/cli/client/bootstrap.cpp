#include "coordinator/cli/client/bootstrap.hpp"

#include <algorithm>

#include "common/cluster/ports.hpp"
#include "common/document/listeners.hpp"
#include "common/net/address.hpp"

namespace ballast::cli {
namespace {

void add(std::string& list, const std::string& address) {
    list += (list.empty() ? "" : ",") + address;
}

}  // namespace

std::string bootstrap_of(const std::vector<NodeIdentity>& nodes) {
    std::string out;
    for (const auto& node : nodes) {
        if (node.role == Role::kafka) {
            add(out, with_port(node.address, ports::kBroker));
        }
    }
    return out;
}

std::string outside_bootstrap(const std::vector<NodeIdentity>& nodes,
                              const document::Document& document) {
    const auto listener = std::ranges::find_if(
        document.kafka.listeners, [](const auto& one) { return one.type != "internal"; });
    std::string out;
    if (listener == document.kafka.listeners.end()) {
        return out;
    }
    for (const auto& node : nodes) {
        const auto told = node.role == Role::kafka
                              ? document::advertised_endpoint(*listener, node.address, node.id)
                              : std::unexpected(Error{});
        if (told) {
            add(out, with_port(told->host, told->port));
        }
    }
    return out;
}

}  // namespace ballast::cli
