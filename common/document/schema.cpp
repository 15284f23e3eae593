#include "common/document/schema.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/document/declaration_readers.hpp"
#include "common/document/member_values.hpp"
#include "common/document/security_mode.hpp"
#include "common/document/value_readers.hpp"
#include "common/document/value_writers.hpp"

namespace ballast::document {
namespace {

using yaml::Node;

void read_api_version(Document& /*document*/, const std::string& path, const Node& node,
                      Reporter& out) {
    if (node.kind != yaml::Kind::scalar || node.text != "ballast/v1") {
        out.add(node.position, path, fmt::format("'{}' is not a supported API version", node.text),
                "use apiVersion: ballast/v1");
    }
}

std::string write_api_version(const Document& /*document*/) {
    return "ballast/v1";
}

void read_security_mode(Document& document, const std::string& path, const Node& node,
                        Reporter& out) {
    document.mode = parse_security_mode(node.text);
    if (document.mode == SecurityMode::unset) {
        out.add(node.position, path, fmt::format("'{}' is not a security mode", node.text),
                "use strict or open");
    }
}

std::string security_mode_word(const Document& document) {
    return std::string(to_string(document.mode));
}

std::string show_migration(const Document& document) {
    return document.controllers.migration.empty() ? "(none)" : document.controllers.migration;
}

std::string show_super_users(const Document& document) {
    return document.authorization.is_on ? shown_text(document.authorization.super_users) : kNoAcls;
}

std::string show_kdcs(const Document& document) {
    return join(document.security.kdcs, ", ");
}

#define BALLAST_MEMBER(member) [](auto& d) -> auto& { return d.member; }

constexpr ChangeRule kNoRestart{Restarts::nothing, "No restart."};
constexpr ChangeRule kBrokers{Restarts::brokers, "Rolling restart of the brokers."};
constexpr ChangeRule kKafkaNodes{Restarts::brokers_and_controllers,
                                 "Rolling restart of the brokers and controllers."};
constexpr ChangeRule kControllers{Restarts::controllers, "Rolling restart of the controllers."};
constexpr ChangeRule kServers{Restarts::servers, "Rolling restart of the ZooKeeper servers."};
constexpr ChangeRule kAllNodes{Restarts::all, "Rolling restart of all nodes."};
constexpr ChangeRule kNever{Restarts::nothing, "Not possible.", "a cluster cannot be renamed"};
// The heap of a pool changes with a restart.
constexpr ChangeRule kHelmUpgrade{
    Restarts::brokers, "`helm upgrade`",
    "change the pools in your values, and run `helm upgrade` with -f"};

constexpr std::string_view kManaged = "Ballast sets it.";
constexpr std::string_view kScale = "`ballast scale`, or `ballast apply` with no other change.";
constexpr ChangeRule kScaleBrokers{
    Restarts::nothing, kScale,
    "change the number of brokers with `ballast scale kafka N`, or with `ballast apply` and no "
    "other change"};
constexpr ChangeRule kScaleControllers{
    Restarts::nothing, kScale,
    "run `ballast scale controllers N`, which adds or removes voters one at a time"};
constexpr ChangeRule kScaleServers{
    Restarts::nothing,
    "`ballast scale`, or `ballast apply` with no other change. Only `ballast migrate` reduces "
    "it to 0.",
    "run `ballast scale zookeeper N`, which adds or removes servers one at a time"};

constexpr std::string_view kAbsolutePath = "An absolute path.";
constexpr std::string_view kHeapSizes = "At least `64Mi`, and less than `memory`.";
constexpr std::string_view kMemorySizes = "At least `128Mi`.";
constexpr std::string_view kJvmOptions = "One option per element, each starting with `-`.";
constexpr std::string_view kBooleans = "`true`, `false`";
constexpr std::string_view kJavaHome = "`JAVA_HOME`, or else Java 17 of the host";

// The keys are written in this order, and the hash of that text is the revision. So no row may move
// past another, and a new key is kIfSet. The keys of one map stand together.
constexpr std::array kSchema{
    SchemaKey{"apiVersion", "string", "", "`ballast/v1`", "The version of the file format.", kNever,
              KeyValue(read_api_version, write_api_version)},
    SchemaKey{"name", "string", "`demo`",
              "1 to 40 characters from `a-z`, `0-9` and `-`, with a letter or digit at both ends.",
              "The name of the cluster.", kNever, kAlways<read_string, BALLAST_MEMBER(name)>},
    SchemaKey{"kafka.version", "string",
              "The cluster's current version. A new cluster gets `4.4.0`, or `3.9.2` if the file "
              "configures ZooKeeper.",
              "A full version of Kafka 3.7 to 3.9 or 4.x, like `4.4.0`.",
              "The Kafka version to run. It must be installed on each host. Kafka 3.7 and 3.8 run "
              "only with ZooKeeper, and Kafka 4 only in KRaft mode.",
              kKafkaNodes, kAlways<read_string, BALLAST_MEMBER(kafka.version)>},
    SchemaKey{"kafka.replicas", "integer", "`3`", "1 to 1000",
              "The number of brokers. In Kubernetes, the limit is 100.", kScaleBrokers,
              kAlways<read_integer, BALLAST_MEMBER(kafka.replicas)>},
    SchemaKey{"kafka.racks", "list", "`[]`", "Rack names.",
              "The racks for rack awareness. They are assigned to the brokers round-robin, as "
              "`broker.rack`.",
              kBrokers, kAlways<read_strings, BALLAST_MEMBER(kafka.racks)>},
    SchemaKey{"kafka.removed", "list", "`[]`", "Node names, like `kafka-1`.",
              "The decommissioned brokers that left a gap in the broker IDs.",
              ChangeRule(Restarts::nothing, kManaged),
              kIfSet<read_strings, BALLAST_MEMBER(kafka.removed), kNotCompared>},
    SchemaKey{"kafka.pools", "list", "`[]`", "At most 32 [pools](../scaling.md#broker-pools).",
              "Groups of brokers in addition to `kafka.replicas`, which may then be 0. They exist "
              "only in Kubernetes.",
              kHelmUpgrade, kAlways<read_pools, BALLAST_MEMBER(kafka.pools), kByEntry>},
    SchemaKey{"kafka.jvm.heap", "size", "From `memory`, or else from the host", kHeapSizes,
              "The heap size (`-Xms` and `-Xmx`) of each broker. With a memory limit, the default "
              "is half of the limit, kept between `256Mi` and `6Gi` and at most three quarters of "
              "the limit. Without one, a broker [chooses its "
              "heap](../production.md#heap-and-page-cache) at its first start.",
              kBrokers, kIfSet<read_heap_size, BALLAST_MEMBER(kafka.jvm.heap)>},
    SchemaKey{"kafka.jvm.options", "list", "`[]`", kJvmOptions,
              "Additional JVM options for each broker. They override Ballast's defaults.", kBrokers,
              kAlways<read_strings, BALLAST_MEMBER(kafka.jvm.options)>},
    SchemaKey{
        "kafka.jvm.home", "path", kJavaHome, kAbsolutePath,
        "The Java installation that runs each broker: the directory that contains `bin/java`.",
        kBrokers, kIfSet<read_string, BALLAST_MEMBER(kafka.jvm.home)>},
    SchemaKey{"kafka.memory", "size", "The cgroup limit", kMemorySizes,
              "The memory available to each broker, from which the default heap size is derived.",
              kBrokers, kIfSet<read_size, BALLAST_MEMBER(kafka.memory)>},
    SchemaKey{"kafka.listeners", "list", "`[]`", "At most 20 [listeners](#listeners).",
              "Additional client listeners, and the TLS and authentication settings of the "
              "built-in listener `clients`.",
              kBrokers, kAlways<read_listeners, BALLAST_MEMBER(kafka.listeners)>},
    SchemaKey{
        "kafka.plugins", "list", "`[]`", "Absolute paths without `:` or a trailing `*`.",
        "JAR files, or directories of JAR files, for authorizers, tiered storage and metric "
        "reporters. They follow Kafka's own JAR files on the class path.",
        kKafkaNodes,
        kIfSet<read_strings, BALLAST_MEMBER(kafka.plugins), shown<BALLAST_MEMBER(kafka.plugins)>>},
    SchemaKey{
        "kafka.config", "map", "`{}`", "[Broker settings](#kafka-and-zookeeper-settings).",
        "Settings for `server.properties`.",
        ChangeRule(
            Restarts::brokers_and_controllers,
            "No restart if Kafka can apply the whole change as dynamic configuration. Otherwise "
            "a rolling restart of the brokers and controllers."),
        kAlways<read_map, BALLAST_MEMBER(kafka.config), kByEntry>},
    SchemaKey{"kafka.storage.dirs", "list", "`[data]`",
              "1 to 100 paths, absolute or relative to the node's volume. They cannot be nested, "
              "contain `..` or `,`, or lie in `state`.",
              "The log directories of each broker. List several for JBOD.",
              ChangeRule(Restarts::brokers,
                         "Rolling restart of the brokers. Directories can only be added."),
              kAlways<read_strings, BALLAST_MEMBER(kafka.storage_dirs)>},
    SchemaKey{"zookeeper.version", "string", "The version bundled with Kafka",
              "A full version of ZooKeeper 3.8 or 3.9, like `3.8.6`.",
              "The ZooKeeper version to run. It must be installed on each host.", kServers,
              kIfSet<read_string, BALLAST_MEMBER(zookeeper.version)>},
    SchemaKey{
        "zookeeper.replicas", "integer", "`3` with Kafka 3, `0` with Kafka 4", "0, 1, 3, 5, 7, 9",
        "The number of ZooKeeper servers. 0 selects KRaft mode, which requires Kafka 3.9 or later.",
        kScaleServers, kAlways<read_integer, BALLAST_MEMBER(zookeeper.replicas)>},
    SchemaKey{"zookeeper.jvm.heap", "size", "From `memory`, or else `256Mi`", kHeapSizes,
              "The heap size (`-Xms` and `-Xmx`) of each ZooKeeper server. With a memory limit, "
              "the default is half of the limit, kept between `128Mi` and `4Gi` and at most three "
              "quarters of the limit.",
              kServers, kIfSet<read_heap_size, BALLAST_MEMBER(zookeeper.jvm.heap)>},
    SchemaKey{"zookeeper.jvm.options", "list", "`[]`", kJvmOptions,
              "Additional JVM options for each ZooKeeper server. They override Ballast's defaults.",
              kServers, kAlways<read_strings, BALLAST_MEMBER(zookeeper.jvm.options)>},
    SchemaKey{"zookeeper.jvm.home", "path", kJavaHome, kAbsolutePath,
              "The Java installation that runs each ZooKeeper server: the directory that contains "
              "`bin/java`.",
              kServers, kIfSet<read_string, BALLAST_MEMBER(zookeeper.jvm.home)>},
    SchemaKey{"zookeeper.memory", "size", "The cgroup limit", kMemorySizes,
              "The memory available to each ZooKeeper server, from which the default heap size is "
              "derived.",
              kServers, kIfSet<read_size, BALLAST_MEMBER(zookeeper.memory)>},
    SchemaKey{"zookeeper.config", "map", "`{}`",
              "[ZooKeeper settings](#kafka-and-zookeeper-settings).", "Settings for `zoo.cfg`.",
              kServers, kAlways<read_map, BALLAST_MEMBER(zookeeper.config), kByEntry>},
    SchemaKey{
        "controllers.replicas", "integer", "`0`", "0, 1, 3, 5, 7, 9",
        "The number of dedicated KRaft controllers. With 0, a KRaft cluster runs in combined mode.",
        kScaleControllers, kAlways<read_integer, BALLAST_MEMBER(controllers.replicas)>},
    SchemaKey{"controllers.migration", "string", "None",
              "`prepared`, `copying`, `moved`, `finalized`, `reverted`",
              "The current phase of a migration from ZooKeeper to KRaft.",
              ChangeRule(Restarts::controllers, kManaged),
              kIfSet<read_string, BALLAST_MEMBER(controllers.migration), show_migration>},
    SchemaKey{"controllers.split", "string", "None", "`voting`, `restarting`",
              "The current phase of a move from combined mode to dedicated controllers.",
              ChangeRule(Restarts::nothing, kManaged),
              kIfSet<read_string, BALLAST_MEMBER(controllers.split), kNotCompared>},
    SchemaKey{"controllers.jvm.heap", "size", "From `memory`, or else `256Mi`", kHeapSizes,
              "The heap size (`-Xms` and `-Xmx`) of each dedicated controller. With a memory "
              "limit, the default is half of the limit, kept between `128Mi` and `4Gi` and at most "
              "three quarters of the limit.",
              kControllers, kIfSet<read_heap_size, BALLAST_MEMBER(controllers.jvm.heap)>},
    SchemaKey{
        "controllers.jvm.options", "list", "`[]`", kJvmOptions,
        "Additional JVM options for each dedicated controller. They override Ballast's defaults.",
        kControllers, kAlways<read_strings, BALLAST_MEMBER(controllers.jvm.options)>},
    SchemaKey{"controllers.jvm.home", "path", kJavaHome, kAbsolutePath,
              "The Java installation that runs each dedicated controller: the directory that "
              "contains `bin/java`.",
              kControllers, kIfSet<read_string, BALLAST_MEMBER(controllers.jvm.home)>},
    SchemaKey{"controllers.memory", "size", "The cgroup limit", kMemorySizes,
              "The memory available to each dedicated controller, from which the default heap size "
              "is derived.",
              kControllers, kIfSet<read_size, BALLAST_MEMBER(controllers.memory)>},
    SchemaKey{"logging.level", "string", "`INFO`",
              "`TRACE`, `DEBUG`, `INFO`, `WARN`, `ERROR`, `FATAL`, `OFF`",
              "The log level of Kafka and ZooKeeper.", kAllNodes,
              kAlways<read_level, BALLAST_MEMBER(logging.level)>},
    SchemaKey{"logging.format", "string", "`text`", "`text`, `json`",
              "The format of the log files.", kAllNodes,
              kAlways<read_format, BALLAST_MEMBER(logging.format)>},
    SchemaKey{"metrics.rules.kafka", "path", "Built-in rules", kAbsolutePath,
              "A jmx_exporter configuration file for the metrics of the brokers.", kKafkaNodes,
              kIfSet<read_string, BALLAST_MEMBER(metrics.kafka_rules)>},
    SchemaKey{"metrics.rules.zookeeper", "path", "Built-in rules", kAbsolutePath,
              "A jmx_exporter configuration file for the metrics of the ZooKeeper servers.",
              kServers, kIfSet<read_string, BALLAST_MEMBER(metrics.server_rules)>},
    SchemaKey{"metrics.web", "path", "Plaintext, no authentication", kAbsolutePath,
              "A `web.yml` file of the Prometheus exporter toolkit, which adds TLS and "
              "authentication to the metrics port.",
              kAllNodes, kIfSet<read_string, BALLAST_MEMBER(metrics.web)>},
    SchemaKey{"authorization.superUsers", "list", "`[]`", "Principals, like `User:admin`.",
              "The principals that may do everything. Setting this key enables ACLs.", kKafkaNodes,
              kAlways<read_strings, BALLAST_MEMBER(authorization.super_users), show_super_users>},
    SchemaKey{
        "authorization.allowEveryoneIfNoAclFound", "boolean", "`false`", kBooleans,
        "Whether everyone may access a resource that has no ACL. Setting this key enables ACLs.",
        kKafkaNodes,
        kAlways<read_boolean, BALLAST_MEMBER(authorization.allow_everyone),
                shown_if_set<BALLAST_MEMBER(authorization.allow_everyone)>>},
    SchemaKey{"secrets.vault.address", "URL", "None",
              "An `https://` URL, or `http://` with a loopback address.",
              "The address of HashiCorp Vault or OpenBao.", kBrokers,
              kIfSet<read_string, BALLAST_MEMBER(security.vault.address)>},
    SchemaKey{"secrets.vault.ca", "path", "The host's trusted CAs", kAbsolutePath,
              "The PEM file of the CA that signed Vault's certificate.", kBrokers,
              kIfSet<read_string, BALLAST_MEMBER(security.vault.ca)>},
    SchemaKey{"secrets.vault.namespace", "string", "None", "A namespace, like `teams/kafka`.",
              "The Vault namespace of the auth method and of all secrets.", kBrokers,
              kIfSet<read_string, BALLAST_MEMBER(security.vault.name_space)>},
    SchemaKey{
        "secrets.vault.login", "string", "None", "`token`, `approle`, `kubernetes`",
        "The auth method with which the agents log in to Vault. It is required if Vault is used.",
        kBrokers, kIfSet<read_string, BALLAST_MEMBER(security.vault.login)>},
    SchemaKey{"secrets.vault.mount", "string", "The value of `login`", "A path below `auth/`.",
              "The mount path of the auth method.", kBrokers,
              kIfSet<read_string, BALLAST_MEMBER(security.vault.mount)>},
    SchemaKey{"secrets.vault.role", "string", "None", "A role name.",
              "The Vault role. It is required with `login: kubernetes`.", kBrokers,
              kIfSet<read_string, BALLAST_MEMBER(security.vault.role)>},
    SchemaKey{"secrets.vault.credentials", "path", "The pod's service account token", kAbsolutePath,
              "A file with the token or, for `approle`, a directory with the files `role-id` and "
              "`secret-id`. It is required unless `login` is `kubernetes`. `{node}` stands for the "
              "node's name.",
              kBrokers, kIfSet<read_string, BALLAST_MEMBER(security.vault.credentials)>},
    SchemaKey{
        "tls.certificates", "path", "Issued by the cluster's CA",
        "An absolute path or a [Vault reference](#vault-references).",
        "A directory with `tls.crt`, `tls.key` and `ca.crt`, or with a JKS or PKCS#12 "
        "keystore and truststore, for the client listeners. `{node}` stands for the node's name.",
        kBrokers, kIfSet<read_string, BALLAST_MEMBER(security.certificates)>},
    SchemaKey{
        "tls.replication", "boolean", "`false`", kBooleans,
        "Whether inter-broker traffic is encrypted with TLS.",
        ChangeRule(
            Restarts::brokers_and_controllers,
            "Three rolling restarts. In KRaft mode before Kafka 4.1, a full cluster restart."),
        kIfSet<read_boolean, BALLAST_MEMBER(security.replication_tls)>},
    SchemaKey{
        "tls.replicationPort", "integer", "`9091`", "9091, 9089",
        "The inter-broker port. It changes when a running cluster switches `tls.replication`.",
        ChangeRule(Restarts::brokers_and_controllers, kManaged),
        kIfSet<read_integer, BALLAST_MEMBER(security.replication_port)>},
    SchemaKey{"tls.replicationMoves", "boolean", "`false`", kBooleans,
              "Whether both inter-broker ports, and both controller ports, are open because a "
              "switch of `tls.replication` is in progress.",
              ChangeRule(Restarts::brokers_and_controllers, kManaged),
              kIfSet<read_boolean, BALLAST_MEMBER(security.replication_moves)>},
    SchemaKey{"tls.controllerPort", "integer", "`9088`", "9088, 9087",
              "The port of the KRaft controllers. It changes when a running cluster switches "
              "`tls.replication`.",
              ChangeRule(Restarts::brokers_and_controllers, kManaged),
              kIfSet<read_integer, BALLAST_MEMBER(security.controller_port)>},
    SchemaKey{"tls.sharedListenerSettings", "boolean", "`false`", kBooleans,
              "Whether the [settings of the inter-broker and controller "
              "listeners](../security.md#inter-broker-tls) also apply under their other names.",
              ChangeRule(Restarts::brokers_and_controllers, kManaged),
              kIfSet<read_boolean, BALLAST_MEMBER(security.shares_listener_settings)>},
    SchemaKey{"tls.zookeeper", "boolean", "`false`", kBooleans,
              "Whether ZooKeeper servers, brokers and agents connect to ZooKeeper with TLS and "
              "authentication. It requires `zookeeper.version` 3.8.5 or later.",
              ChangeRule(Restarts::all, "Rolling restarts of all nodes."),
              kIfSet<read_boolean, BALLAST_MEMBER(security.zookeeper_tls)>},
    SchemaKey{"tls.zookeeperMoves", "boolean", "`false`", kBooleans,
              "Whether ZooKeeper also accepts plaintext connections because a switch of "
              "`tls.zookeeper` is in progress.",
              ChangeRule(Restarts::servers, kManaged),
              kIfSet<read_boolean, BALLAST_MEMBER(security.zookeeper_moves)>},
    SchemaKey{"kerberos.realm", "string", "None", "A realm, like `EXAMPLE.ORG`.",
              "The Kerberos realm. It is required if a listener has `authentication: kerberos`.",
              kBrokers, kIfSet<read_string, BALLAST_MEMBER(security.realm)>},
    SchemaKey{"kerberos.kdc", "list", "From `/etc/krb5.conf`", "`host` or `host:port`",
              "The KDCs of the realm.", kBrokers,
              kIfSet<read_strings, BALLAST_MEMBER(security.kdcs), show_kdcs>},
    SchemaKey{"kerberos.keytab", "path", "None",
              "An absolute path or a [Vault reference](#vault-references).",
              "The keytab of each broker, raw or Base64-encoded. It is required if a listener has "
              "`authentication: kerberos`. `{node}` stands for the node's name.",
              kBrokers, kIfSet<read_string, BALLAST_MEMBER(security.keytab)>},
    SchemaKey{"oauth.issuer", "URL", "None", "The `iss` claim of the tokens.",
              "The issuer of the tokens that listeners with `authentication: oauthbearer` accept. "
              "These listeners require it.",
              kBrokers, kIfSet<read_string, BALLAST_MEMBER(security.oauth_issuer)>},
    SchemaKey{"oauth.keys", "URL", "None", "An `https://`, `http://` or `file:///` URL.",
              "The issuer's public keys (JWKS). It is required if a listener has `authentication: "
              "oauthbearer`.",
              kBrokers, kIfSet<read_string, BALLAST_MEMBER(security.oauth_keys)>},
    SchemaKey{"oauth.audience", "string", "None", "The `aud` claim of the tokens.",
              "The audience that tokens must have. Listeners with `authentication: oauthbearer` "
              "require it.",
              kBrokers, kIfSet<read_string, BALLAST_MEMBER(security.oauth_audience)>},
    SchemaKey{"healing.deadBrokerAfter", "duration", "Off", "At least `30s`, such as `30m`.",
              "How long one broker must be dead before its partitions are "
              "[re-replicated](../scaling.md#self-healing) on the other brokers.",
              kNoRestart, kIfSet<read_string, BALLAST_MEMBER(heal_dead_broker_after)>},
    SchemaKey{"healing.slowBroker.stopAfter", "duration", "Off", "At least `1s`, such as `5s`.",
              "How long `health` must report one broker's disk as hung or slow, or the broker as "
              "fenced while it takes writes, before it is "
              "[stopped](../nodes.md#stop-a-slow-broker-automatically).",
              kNoRestart, kIfSet<read_string, BALLAST_MEMBER(stop_slow_broker_after)>},
    SchemaKey{"healing.slowBroker.killAfter", "duration", "Never", "At least `10s`, such as `5m`.",
              "How long such a broker may take to stop before it is killed.", kNoRestart,
              kIfSet<read_string, BALLAST_MEMBER(kill_slow_broker_after)>},
    SchemaKey{"canary.enabled", "boolean", "`true`", kBooleans,
              "Whether the [canary](../monitoring.md#the-canary) probes each broker all the time.",
              kNoRestart, kIfSet<read_boolean, BALLAST_MEMBER(has_canary)>},
    SchemaKey{"security", "string",
              "`strict` for a new cluster on hosts or in Kubernetes, and for one that is strict",
              "`strict`, `open`",
              "With `strict`, all listeners require TLS and a login, the authorizer denies by "
              "default, and the nodes use TLS between each other. With `open`, only the other keys "
              "turn these on. See [Security](../security.md).",
              ChangeRule(Restarts::nothing, "That of the settings that change with it."),
              KeyValue(read_security_mode, security_mode_word, security_mode_word)},
    SchemaKey{"created.defaults", "string", "None", "A release, like `0.5`.",
              "The release whose defaults the cluster got when it was created.",
              ChangeRule(Restarts::nothing, kManaged),
              kIfSet<read_string, BALLAST_MEMBER(created.defaults), kNotCompared>},
    SchemaKey{"created.clientsTls", "boolean", "`false`", kBooleans,
              "Whether the listener `clients` has TLS while `kafka.listeners` does not list it.",
              ChangeRule(Restarts::nothing, kManaged),
              kIfSet<read_boolean, BALLAST_MEMBER(created.clients_tls), kNotCompared>},
    SchemaKey{"created.clientsAuthentication", "list", "`[]`", "Authentication types.",
              "The same for its authentication.", ChangeRule(Restarts::nothing, kManaged),
              kIfSet<read_strings, BALLAST_MEMBER(created.clients_authentication), kNotCompared>},
    SchemaKey{"topics", "list", "`[]`", "[Declared topics](../declarations.md#topics).",
              "The topics that the coordinator creates and keeps as declared.", kNoRestart,
              KeyValue(read_declared_topics)},
    SchemaKey{"users", "list", "`[]`", "[Declared users](../declarations.md#users).",
              "The users that the coordinator creates, with their ACLs and quotas.", kNoRestart,
              KeyValue(read_declared_users)},
    SchemaKey{"acls", "list", "`[]`", "[Declared ACLs](../declarations.md#acls).",
              "The ACLs of principals that are not in `users`.", kNoRestart,
              KeyValue(read_declared_acls)},
    SchemaKey{"quotas", "list", "`[]`", "[Declared quotas](../declarations.md#quotas).",
              "The quotas of client IDs, IP addresses and defaults.", kNoRestart,
              KeyValue(read_declared_quotas)},
    SchemaKey{"groups", "list", "`[]`", "[Declared groups](../declarations.md#groups).",
              "The settings of consumer, share and streams groups.", kNoRestart,
              KeyValue(read_declared_groups)},
    SchemaKey{"confirmAccess", "string or list", "None", "The codes that refusals print.",
              "[Confirms](../declarations.md#confirm-a-change-to-access) once that revoked rights "
              "return, or that a deny ACL or a resource's last ACL is removed.",
              kNoRestart, KeyValue(read_access_codes)},
};

#undef BALLAST_MEMBER

}  // namespace

void Reporter::add(yaml::Position position, std::string key, std::string message,
                   std::string hint) {
    if (is_full()) {
        return;
    }
    problems_.push_back({file_, position.line, position.column, std::move(key), std::move(message),
                         std::move(hint)});
}

std::span<const SchemaKey> schema() {
    return kSchema;
}

const SchemaKey* row_of(std::string_view key) {
    const auto* const row = std::ranges::find_if(kSchema, [&](const SchemaKey& each) {
        return key.starts_with(each.path) &&
               (key.size() == each.path.size() || key[each.path.size()] == '.');
    });
    return row == kSchema.end() ? nullptr : row;
}

std::string_view section_of(std::string_view key) {
    return key.substr(0, key.find('.'));
}

}  // namespace ballast::document
