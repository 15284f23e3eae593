// The cluster's document: the one source of what should be (cluster.yaml, apiVersion ballast/v1).
#pragma once

#include <array>
#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/declarations.hpp"

namespace ballast::document {

struct Jvm {
    std::optional<std::int64_t> heap;  // bytes; unset: follows `memory`, the cgroup or the default
    std::vector<std::string> options;  // appended to the command line after ours
    std::string home;                  // Java home; empty: JAVA_HOME, else Java 17 of the machine
};

// A listener for clients. Each broker has one by the name `clients`, in clear for everybody unless
// it stands here, too.
struct Listener {
    std::string name;  // a-z and 0-9; Kafka has it in upper case
    int port = 0;
    std::string type;        // a word of kTypes (check_listeners.cpp)
    std::string advertised;  // host:port, with {id} and {port}; empty where it is internal
    bool tls = false;
    std::string authentication = {};  // a word of kLogins (listeners.hpp); empty: none
    std::vector<std::string> more_mechanisms = {};  // likewise; SASL only, on the same port
    std::string bootstrap = {};     // host:port that leads to any broker; empty: there is none
    std::string certificates = {};  // A directory that replaces what this listener presents.
    std::map<int, std::string> brokers = {};  // These replace `advertised`, by broker ID.
};

// Brokers with consecutive IDs that have a StatefulSet of their own.
struct BrokerPool {
    std::string name;
    int first_id = -1;
    int replicas = -1;
    std::optional<std::int64_t> heap = {};  // If it is not set, kafka.jvm.heap applies.
    std::vector<std::string> storage_dirs{"data"};

    bool operator==(const BrokerPool&) const = default;
};
using BrokerPools = std::vector<BrokerPool>;

// A new cluster gets the first, or the second if it asks for ZooKeeper.
inline constexpr const char* kDefaultKafka = "4.4.0";
inline constexpr const char* kKafkaWithZooKeeper = "3.9.2";

struct Kafka {
    std::string version = kKafkaWithZooKeeper;  // This is what a stored text without one means.
    int replicas = 3;
    std::vector<std::string> racks;  // dealt out in turn; may be empty
    Jvm jvm;
    std::optional<std::int64_t> memory;  // bytes: the limit that the heap follows
    std::vector<Listener> listeners;
    std::vector<std::string> plugins;  // jars, or folders of jars, absolute; behind Kafka's own
    std::map<std::string, std::string> config;      // server.properties keys of the user
    std::vector<std::string> storage_dirs{"data"};  // relative to the node's volume, or absolute
    std::vector<std::string> removed = {};          // "kafka-1": gaps in the ids; Ballast writes it
    BrokerPools pools = {};  // `replicas` and `storage_dirs` describe only the default pool.
};

// Counts the brokers of all pools.
int broker_count(const Kafka& kafka);

struct ZooKeeper {
    std::string version;  // empty: what Kafka brings
    int replicas = 3;     // 0: brokers keep the metadata themselves
    Jvm jvm;
    std::optional<std::int64_t> memory;
    std::map<std::string, std::string> config;  // zoo.cfg keys of the user
};

// Of nodes of their own, where there is no ZooKeeper. None: the first brokers are controllers, too.
struct Controllers {
    int replicas = 0;
    Jvm jvm;
    std::optional<std::int64_t> memory;
    std::string migration = {};  // its phase (migration.hpp); Ballast writes it
    std::string split = {};      // The phase of a move out of combined mode. Ballast writes it.
};
inline constexpr const char* kSplitVoting = "voting";          // Brokers may still be voters.
inline constexpr const char* kSplitRestarting = "restarting";  // They may still have the role.

struct Logging {
    std::string level = "INFO";
    std::string format = "text";  // or "json"
};

// Files of the node's machine, absolute; empty: rules of our own, and a port that is open.
struct Metrics {
    std::string kafka_rules;  // jmx_exporter's configuration
    std::string server_rules;
    std::string web;  // web.yml of Prometheus' exporter toolkit
};

// Who may do what; off: everybody everything.
struct Authorization {
    bool is_on = false;
    std::vector<std::string> super_users;  // "User:admin"
    bool allow_everyone = false;           // what has no ACL
};

// HashiCorp Vault or OpenBao. Paths are on the nodes' machines, with {node} for the node's name.
struct Vault {
    std::string address;      // empty: there is none
    std::string ca;           // in PEM; empty: whom the machine trusts
    std::string name_space;   // empty: the root's
    std::string login;        // "token", "approle" or "kubernetes"
    std::string mount;        // of the login, below auth/; empty: it is called as the login
    std::string role;         // of kubernetes
    std::string credentials;  // a file; of approle a folder
};

// Where clients' listeners get what they check logins and show certificates with. Paths are on the
// nodes' machines, absolute, with {node} for the node's name, or places in Vault (vault.hpp); a
// text that is empty says nothing.
struct Security {
    std::string certificates;      // a folder with tls.crt, tls.key and ca.crt; empty: our own
    bool replication_tls = false;  // brokers meet over TLS
    int replication_port = 9091;   // and there; Ballast writes these two (brokers_listeners.hpp)
    bool replication_moves = false;
    int controller_port = 9088;     // Ballast writes it (controller_listeners.hpp).
    bool zookeeper_tls = false;     // so do ZooKeeper's servers and their clients, with a login
    bool zookeeper_moves = false;   // servers still take who comes in clear; Ballast writes it
    std::string realm;              // of Kerberos
    std::vector<std::string> kdcs;  // host[:port]; none: as /etc/krb5.conf says
    std::string keytab;
    std::string oauth_issuer;
    std::string oauth_keys;  // a URL: JWKS
    std::string oauth_audience;
    Vault vault = {};
    bool shares_listener_settings = false;  // Ballast writes it (listener_pairs.hpp).
};

// By their keys.
std::array<std::pair<std::string, std::string>, 3> metrics_files(const Metrics& metrics);

// "/etc/kafka/{node}.keytab" -> "/etc/kafka/kafka-0.keytab"
std::string path_for(std::string path, std::string_view node);

// `unset` behaves as `open`, but nobody has said that this is intended.
enum class SecurityMode : std::uint8_t { unset, open, strict };

// Who can reach a cluster that is about to be created. With `unknown`, none is created.
enum class Reach : std::uint8_t { unknown, loopback, network };

// What was decided when the cluster was created. Ballast writes it (security_mode.hpp).
struct Creation {
    std::string defaults;  // The release whose defaults it got. It is empty before 0.5.
    // These two describe the listener `clients` while the file does not list it.
    bool clients_tls = false;
    std::vector<std::string> clients_authentication = {};

    bool operator==(const Creation&) const = default;
};

struct Document {
    std::string name = "demo";
    Kafka kafka;
    ZooKeeper zookeeper;
    Controllers controllers = {};
    Logging logging;
    Metrics metrics;
    Authorization authorization = {};
    Security security = {};
    std::string heal_dead_broker_after = {};  // A duration. If it is empty, healing is off.
    // These are durations too. Without the first, no slow broker is stopped, and without the
    // second, none is killed.
    std::string stop_slow_broker_after = {};
    std::string kill_slow_broker_after = {};
    // Only read() fills it. to_yaml(), revision() and changes() leave it out.
    Declarations declared = {};
    SecurityMode mode = SecurityMode::unset;
    Creation created = {};
    bool has_canary = true;  // Operations have theirs in any case.
};

bool has_zookeeper(const Document& document);
// Controllers copy what ZooKeeper has; only `ballast migrate` writes such a document.
bool is_migrating(const Document& document);
// Whether it uses KRaft without dedicated controllers.
bool is_combined(const Document& document);
// Whether a move from combined mode to dedicated controllers has begun and is not finished.
bool is_splitting(const Document& document);
// Whether the first brokers start with the controller role.
bool brokers_vote(const Document& document);
// Kafka 3 does; 4 has none any more.
bool knows_zookeeper(std::string_view kafka_version);
// With the defaults that fit this Kafka: from 4 on it has no ZooKeeper.
Document new_document(const std::string& kafka_version);

// One thing wrong with a document. Lines and columns count from 1; 0 where there is none.
struct Problem {
    std::string file;
    int line = 0;
    int column = 0;
    std::string key;  // "kafka.jvm.heap"
    std::string message;
    std::string hint;  // what would be right, or the nearest valid key
};

// "cluster.yaml:7:3: kafka.replica: unknown key; did you mean kafka.replicas?"
std::string to_string(const Problem& problem);
// Each on a line of its own, without one at the end.
std::string to_lines(const std::vector<Problem>& problems);

// Errors: invalid, with the problems as its message.
template <class T>
Result<T> to_result(std::expected<T, std::vector<Problem>> read) {
    return read ? Result<T>(*std::move(read)) : fail(ErrorKind::invalid, to_lines(read.error()));
}

struct Reading {
    Document document;
    std::vector<Problem> warnings;
};

// A document as a person hands it in, read and checked; all problems at once. `file` is only for
// messages. `accepted` is what the cluster has by now, null for a new one: what stands there
// unchanged keeps its meaning, and where only later versions refuse it, it is a warning.
// A text without `kafka.version` gets that of `accepted`, else `new_version`, else the default.
// The security mode is resolved into explicit settings; `reach` counts only for a new cluster.
std::expected<Reading, std::vector<Problem>> read(std::string_view text, const std::string& file,
                                                  const Document* accepted = nullptr,
                                                  bool may_add_pools = false,
                                                  std::string_view new_version = {},
                                                  Reach reach = Reach::unknown);

// A document that was accepted once, as to_yaml() wrote it: it opens in every later version.
std::expected<Document, std::vector<Problem>> read_accepted(std::string_view text,
                                                            const std::string& file);

// Reads a text that has only the keys `topics`, `users`, `acls` and `quotas`, or is empty.
std::expected<Declarations, std::vector<Problem>> read_declarations(std::string_view text,
                                                                    const std::string& file);

// Checks what depends on several keys (RF above the broker count, even ensembles ...). Called when
// a document is read; call it again after flags changed it. Empty when all is well.
std::vector<Problem> check(const Document& document);

// The document as YAML that read() takes back unchanged, keys in a fixed order.
std::string to_yaml(const Document& document);

// First 12 hexadecimal digits of the SHA-256 of to_yaml(): equal documents, equal revisions.
std::string revision(const Document& document);

// One key whose value differs. Values are for display: secrets are masked, so both can be equal,
// and a key that is not set is "(default)".
struct Change {
    std::string key;  // "kafka.config.num.io.threads"
    std::string before;
    std::string after;
};
std::vector<Change> changes(const Document& from, const Document& to);
// "kafka.replicas: 3 -> 5"
std::string to_string(const Change& change);

// What differs, one line each: "kafka.replicas: 3 -> 5".
std::vector<std::string> differences(const Document& from, const Document& to);

// Keys that may not change on a cluster that already has data (name, shrinking replicas, removed
// storage dirs ...), as problems with the reason. Empty when the change is allowed.
// `is_finalized` false: the feature levels are known to be those of the older Kafka still.
std::vector<Problem> forbidden_changes(const Document& from, const Document& to,
                                       bool is_finalized = true);

}  // namespace ballast::document
