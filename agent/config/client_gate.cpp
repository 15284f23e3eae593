#include "agent/config/client_gate.hpp"

#include <fmt/format.h>
#include "agent/config/listener_security.hpp"
#include "common/base/files.hpp"
#include "common/document/listeners.hpp"
#include "common/document/principals.hpp"

namespace ballast::agent {
namespace {

std::filesystem::path gate_file(const NodeIdentity& node) {
    return node.secrets_dir / kExtensions / "ballast" / "clients-wait";
}

}  // namespace

bool has_client_gate(const NodeIdentity& node) {
    return node.role == Role::kafka && !node.has_left_zookeeper();
}

void add_client_gate(const document::Document& document, Properties& out) {
    auto listeners = further_listeners(document.kafka);
    listeners.push_back(clients_listener(document.kafka));
    for (const auto& listener : listeners) {
        if (!listener_setting(document.kafka, listener.name, "principal.builder.class")) {
            // ClientPrincipalBuilder, which may be there already, extends this class.
            out.try_emplace(fmt::format("listener.name.{}.principal.builder.class", listener.name),
                            "ballast.GatedPrincipalBuilder");
        }
    }
}

Result<void> close_client_gate(const NodeIdentity& node) {
    return write_file_durably(gate_file(node), "", kPrivateFile);
}

void open_client_gate(const NodeIdentity& node) {
    std::error_code ignored;  // The JVM has a time limit of its own.
    std::filesystem::remove(gate_file(node), ignored);
}

bool is_client_gate_closed(const NodeIdentity& node) {
    std::error_code ignored;
    return std::filesystem::exists(gate_file(node), ignored);
}

}  // namespace ballast::agent
