#include "common/document/owned_keys.hpp"

#include <algorithm>
#include <array>

#include "common/cluster/roles.hpp"

namespace ballast::document {
namespace {

constexpr const char* kListeners = "use kafka.listeners for external clients";

constexpr std::array kKafka{
    OwnedKey{"broker.id", "each node has its own ID", "remove it"},
    OwnedKey{"broker.id.generation.enable", "node IDs are assigned automatically", "remove it"},
    OwnedKey{"reserved.broker.max.id", "node IDs are assigned automatically", "remove it"},
    OwnedKey{"node.id", "it follows from the cluster's KRaft or ZooKeeper mode", "remove it"},
    OwnedKey{"process.roles", "it follows from the cluster's KRaft or ZooKeeper mode", "remove it"},
    OwnedKey{"controller.quorum.*", "it follows from the cluster's KRaft controllers", "remove it"},
    OwnedKey{"controller.listener.names", "it follows from the cluster's KRaft controllers",
             "remove it"},
    OwnedKey{"zookeeper.connect", "it lists the cluster's own ZooKeeper servers", "remove it"},
    OwnedKey{"zookeeper.metadata.migration.enable", "`ballast migrate` manages the KRaft migration",
             "remove it"},
    OwnedKey{"log.dir", "log directories have their own key", "use kafka.storage.dirs"},
    OwnedKey{"log.dirs", "log directories have their own key", "use kafka.storage.dirs"},
    OwnedKey{"metadata.log.dir", "it follows from the cluster's KRaft or ZooKeeper mode",
             "remove it"},
    OwnedKey{"broker.rack", "racks are assigned per broker", "use kafka.racks"},
    OwnedKey{"listeners", "addresses and ports are set per node", kListeners},
    OwnedKey{"advertised.listeners", "addresses and ports are set per node", kListeners},
    OwnedKey{"advertised.host.name", "addresses and ports are set per node", kListeners},
    OwnedKey{"advertised.port", "addresses and ports are set per node", kListeners},
    OwnedKey{"host.name", "addresses and ports are set per node", "remove it"},
    OwnedKey{"port", "addresses and ports are set per node", "remove it"},
    OwnedKey{"listener.security.protocol.map", "listeners are generated for each node",
             "remove it"},
    OwnedKey{"inter.broker.listener.name", "listeners are generated for each node", "remove it"},
    OwnedKey{"security.inter.broker.protocol", "listeners are generated for each node",
             "remove it"},
    OwnedKey{"control.plane.listener.name", "listeners are generated for each node", "remove it"},
    OwnedKey{"early.start.listeners", "listeners are generated for each node", "remove it"},
    OwnedKey{"listener.name.agent.*", "the AGENT listener is reserved for the agent", "remove it"},
    OwnedKey{"config.providers*", "the agent passes secrets through a config provider",
             "remove it"},
    OwnedKey{"controlled.shutdown.enable",
             "without controlled shutdown, every stop disrupts clients", "remove it"},
};

constexpr std::array kZooKeeper{
    OwnedKey{"dataDir", "the directory is always on the node's volume", "remove it"},
    OwnedKey{"dataLogDir", "the directory is always on the node's volume", "remove it"},
    OwnedKey{"clientPort", "it is part of the server's entry in the dynamic configuration file",
             "remove it"},
    OwnedKey{"clientPortAddress",
             "it is part of the server's entry in the dynamic configuration file", "remove it"},
    OwnedKey{"secureClientPort*", "addresses and ports are set per node", "remove it"},
    OwnedKey{"server.*", "the ensemble members are generated", "use zookeeper.replicas"},
    OwnedKey{"group.*", "quorum groups are not supported", "remove it"},
    OwnedKey{"weight.*", "quorum weights are not supported", "remove it"},
    OwnedKey{"peerType", "every server is a participant", "remove it"},
    OwnedKey{"dynamicConfigFile", "ZooKeeper and Ballast manage this file together", "remove it"},
    OwnedKey{"reconfigEnabled", "members change only through dynamic reconfiguration", "remove it"},
    OwnedKey{"standaloneEnabled", "a single server must be able to grow into an ensemble",
             "remove it"},
    OwnedKey{"skipACL", "it would let any client reconfigure the ensemble", "remove it"},
    OwnedKey{"admin.*", "the AdminServer has no authentication and is disabled", "remove it"},
    OwnedKey{"4lw.commands.whitelist", "the agent needs srvr and mntr", "remove it"},
    OwnedKey{"quorumListenOnAllIPs", "it follows the address of the node", "remove it"},
    OwnedKey{"electionPortBindRetry", "a server must keep retrying to bind its election port",
             "remove it"},
    OwnedKey{"db.autocreate", "it keeps a server that lost its data from rejoining empty",
             "remove it"},
    OwnedKey{"zookeeper.db.autocreate", "it keeps a server that lost its data from rejoining empty",
             "remove it"},
};

}  // namespace

std::span<const OwnedKey> owned_keys(Role role) {
    return ByRole<std::span<const OwnedKey>>{
        .kafka = kKafka, .zookeeper = kZooKeeper, .controller = kKafka}[role];
}

std::optional<OwnedKey> find_owned_key(Role role, std::string_view key) {
    const auto keys = owned_keys(role);
    const auto at = std::ranges::find_if(keys, [&](const OwnedKey& owned) {
        return owned.key.ends_with('*') ? key.starts_with(owned.key.substr(0, owned.key.size() - 1))
                                        : key == owned.key;
    });
    return at == keys.end() ? std::nullopt : std::optional(*at);
}

}  // namespace ballast::document
