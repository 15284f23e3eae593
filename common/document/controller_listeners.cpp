#include "common/document/controller_listeners.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"

namespace ballast::document {
namespace {

constexpr std::array kControllerListeners{
    BrokersListener{.name = "CONTROLLER", .port = ports::kController},
    BrokersListener{.name = "CONTROLLER2", .port = ports::kControllerMoved}};

BrokersListener controller_listener_on(int port, bool tls) {
    auto listener = kControllerListeners.at(port == ports::kController ? 0 : 1);
    listener.tls = tls;
    return listener;
}

}  // namespace

BrokersListener original_controller_listener() {
    return kControllerListeners.front();
}

std::vector<BrokersListener> controller_listeners(const Security& security) {
    std::vector open{controller_listener_on(security.controller_port, security.replication_tls)};
    if (security.replication_moves) {
        open.push_back(controller_listener_on(other_controller_port(security.controller_port),
                                              !security.replication_tls));
    }
    return open;
}

std::vector<BrokersListener> controller_listeners_in(std::string_view server_properties) {
    auto properties = parse_properties(server_properties);
    const auto& protocols = properties["listener.security.protocol.map"];
    std::vector<BrokersListener> open;
    for (const auto name : split(properties["controller.listener.names"], ',')) {
        const auto* const known =
            std::ranges::find(kControllerListeners, name, &BrokersListener::name);
        if (known != kControllerListeners.end()) {
            open.push_back(controller_listener_on(
                known->port, protocols.contains(fmt::format(",{}:SASL_SSL", name))));
        }
    }
    return open;
}

int other_controller_port(int port) {
    return port == ports::kController ? ports::kControllerMoved : ports::kController;
}

const Listener* in_controllers_way(const Document& document) {
    if (has_zookeeper(document)) {
        return nullptr;
    }
    for (const auto& own : controller_listeners(document.security)) {
        for (const auto& listener : document.kafka.listeners) {
            if (listener.port == own.port || to_upper(listener.name) == own.name) {
                return &listener;
            }
        }
    }
    return nullptr;
}

}  // namespace ballast::document
