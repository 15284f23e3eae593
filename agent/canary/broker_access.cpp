#include "agent/canary/broker_access.hpp"

#include <fmt/format.h>

#include "agent/config/listener_security.hpp"
#include "common/base/files.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/document/brokers_listeners.hpp"

namespace ballast::agent {

std::string listener_in_use(const NodeFolder& folders) {
    const auto properties = read_file(folders.config() / file_name::kServerProperties).value_or("");
    return parse_properties(properties)["inter.broker.listener.name"];
}

Result<BrokerAccess> read_broker_access(const NodeFolder& folders, const NodeIdentity& identity) {
    const auto properties = read_file(folders.config() / file_name::kServerProperties).value_or("");
    BrokerAccess access{.listener = listener_in_use(folders)};
    access.port = document::brokers_port(access.listener);
    if (replication_in(properties) == ReplicationSecurity::sasl) {
        TRY(const auto passwords, read_file(replication_password(folders)));
        access.password = parse_replication_passwords(passwords).current;
    }
    if (properties.contains(
            fmt::format("listener.name.{}.ssl.truststore.location", to_lower(access.listener)))) {
        access.authority = identity.secrets_dir / kOwnStore.authority;
        TRY(access.tls, tls::client_context({.ca = access.authority}));
    }
    return access;
}

}  // namespace ballast::agent
