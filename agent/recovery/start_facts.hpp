// All that the decision to start a JVM may look at. Plain values: agent/facts gathers them, the
// conditions judge them, simulation invents them. What could not be found out is "unknown", never
// taken for good.
#pragma once

#include <sys/types.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/process_identity.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

// Another process that is in the way.
struct OtherProcess {
    ProcessIdentity process;   // pid 0: it cannot be seen from here; ticks 0: it ended meanwhile
    std::string command_line;  // shortened, secrets hidden; empty where it cannot be read
    bool own_jvm = false;      // a JVM that runs this very node's configuration
};

// meta.properties of a log dir (kafka.server.BrokerMetadataCheckpoint).
struct MetaProperties {
    std::string cluster_id;
    std::optional<int> broker_id;  // broker.id or node.id
};

// One log dir of a broker, or the data dir of a ZooKeeper server.
struct DirFacts {
    std::filesystem::path path;
    bool empty = true;             // holds nothing of Kafka's or ZooKeeper's data, or is not there
    bool readable = true;          // what it holds could be listed
    std::string write_error;       // of a probe file written, synced and removed; empty: that works
    std::int64_t free_bytes = -1;  // for this user; -1: unknown
    std::int64_t total_bytes = -1;
    bool has_reserve = false;  // giving the reserve back makes room here
    // Of a broker's log dir:
    std::optional<MetaProperties> meta;
    std::string meta_error;                      // meta.properties is there and cannot be read
    bool clean_marker = false;                   // .kafka_cleanshutdown
    std::optional<OtherProcess> lock_holder;     // of the fcntl lock on .lock
    std::vector<std::string> foreign_folders{};  // over which a broker ends at its start; sorted
    bool is_new = false;                         // the node has never been started with it
    // On another file system than the volume's, one log directory holds the reserve for all.
    std::filesystem::path reserve_holder{};
    std::int64_t own_reserve_bytes = 0;
    // A broker would recreate there the logs that it has lost; it skips a dir it cannot write to.
    bool would_be_filled() const { return empty && !is_new && write_error.empty(); }
};

struct TakenPort {
    std::string address;
    std::uint16_t port = 0;
    std::string purpose;  // "clients", "replication"
    std::optional<OtherProcess> holder;
};

// The data dir of a ZooKeeper server, beyond DirFacts.
struct ZooKeeperDataFacts {
    std::string myid;  // as the file says, trimmed; empty: no file
    std::optional<std::uint64_t> current_epoch;
    std::optional<std::uint64_t> accepted_epoch;
    std::string epoch_error;  // a file of an epoch is there and cannot be read as a number
    bool initialize_present = false;
    bool left_out = false;  // it was never added to the members that it knows, or was removed
    std::filesystem::path empty_log;    // the newest transaction log, where it has no bytes
    std::int64_t largest_snapshot = 0;  // bytes
    std::int64_t largest_log = 0;
    // What a server writes that copies the others' data.
    std::int64_t copy_bytes() const { return largest_snapshot + largest_log; }
};

// What ZooKeeper says of the broker and its cluster.
struct ClusterFacts {
    bool known = false;
    std::string unknown_because;
    std::optional<WallTime> unknown_since{};
    std::string cluster_id;  // /cluster/id; empty: there is no such znode
    struct Registration {    // /brokers/ids/ID
        std::uint64_t owner_session = 0;
        std::string endpoint;                   // "127.10.2.1:9092" as it registered
        std::chrono::milliseconds seen_for{0};  // since this agent first saw this owner there
    };
    std::optional<Registration> registration;
    // Only where a log dir is empty: the partitions that list this broker.
    bool replicas_known = false;
    std::uint64_t replicas = 0;           // with this broker among their replicas
    std::uint64_t lost_in_sync = 0;       // with this broker in their ISR, and no log here
    std::vector<std::string> lost_names;  // "orders-3", the first 20 of them
};

struct PeerFacts {
    int id = 0;
    std::string address;
    bool serving = false;  // leader, follower or observer by its own words
    bool leader = false;
    bool votes = true;  // false: it follows, and is no member (yet)
    std::string why_not;
};

// The other servers of a ZooKeeper server's ensemble.
struct EnsembleFacts {
    std::vector<PeerFacts> others;
    // The members, as one of them keeps them (/zookeeper/config); empty: nobody could say.
    std::string members = {};
    // How many of them vote, this server included where it does; 0: not known, so all do.
    std::size_t voters = 0;
    std::size_t quorum() const { return (voters == 0 ? others.size() + 1 : voters) / 2 + 1; }
    // Enough of them serve for a quorum without this server.
    bool others_are_majority() const;
    // And one of them leads.
    bool others_have_quorum() const;
};

// A disk that lacks the node's full need gets one start, on which Kafka can delete old segments.
enum class FullDisk : std::uint8_t {
    untried,
    tried,   // that start is due, or its JVM runs
    failed,  // its JVM ended for want of room
};

struct StartFacts {
    NodeIdentity identity;
    std::vector<DirFacts> dirs;
    ZooKeeperDataFacts zookeeper;
    std::vector<TakenPort> taken_ports;
    std::optional<OtherProcess> orphan;  // a JVM of this node that init does not know
    std::string java_version;            // "17.0.15"; empty: unknown
    int java_major = 0;                  // 0: unknown
    std::int64_t heap_bytes = 0;
    std::int64_t memory_limit = 0;       // of the control group; 0: none
    std::int64_t needed_free_bytes = 0;  // on each log dir's file system
    std::int64_t floor_bytes = 0;        // free there for the one start on a full disk
    std::int64_t reserve_bytes = 0;      // of the reserve file that is there to be given back
    FullDisk full_disk = FullDisk::untried;
    std::chrono::milliseconds session_timeout{18000};  // zookeeper.session.timeout.ms
    ClusterFacts cluster;                              // of a broker
    EnsembleFacts ensemble;                            // of a ZooKeeper server
    std::filesystem::path loss_file;                   // a person makes it to give records up
    bool loss_accepted = false;                        // it is there
    // A log dir is empty and would be filled anew. Not while another one cannot be read: a broker
    // makes no logs then that it should have (kafka.log.LogManager.getOrCreateLog).
    bool lacks_logs() const {
        return std::ranges::any_of(dirs, &DirFacts::would_be_filled) &&
               std::ranges::all_of(dirs, &DirFacts::readable);
    }
    std::string last_end_code;  // of the condition that explained the JVM's last end; may be empty
    bool is_requested = false;  // An operator asked for this start.
    bool is_forecast = false;  // The JVM still runs, and a planned restart must not need a reserve.
    std::string heap_pool{};   // The broker's pool, if that sets the heap.
};

}  // namespace ballast::agent
