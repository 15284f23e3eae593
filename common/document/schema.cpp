#include "common/document/schema.hpp"

#include <fmt/format.h>

#include <array>

#include "common/document/value_readers.hpp"

namespace ballast::document {
namespace {

using yaml::Node;

void read_api_version(Document& /*document*/, const std::string& path, const Node& node,
                      Reporter& out) {
    if (node.kind != yaml::Kind::scalar || node.text != "ballast/v1") {
        out.add(node.position, path, fmt::format("'{}' is not known here", node.text),
                "write apiVersion: ballast/v1");
    }
}

// A reader for one member of the document.
template <auto Read, auto Member>
void into(Document& document, const std::string& path, const Node& node, Reporter& out) {
    Read(Member(document), path, node, out);
}

// Whoever says anything of ACLs turns them on.
template <auto Read, auto Member>
void into_authorization(Document& document, const std::string& path, const Node& node,
                        Reporter& out) {
    document.authorization.is_on = true;
    Read(Member(document), path, node, out);
}

#define BALLAST_MEMBER(member) [](Document& d) -> auto& { return d.member; }

constexpr std::array kSchema{
    SchemaKey{"apiVersion", "ballast/v1", "", "the form of this document; required",
              read_api_version},
    SchemaKey{"name", "name", "demo", "the cluster's name: a-z, 0-9 and -, at most 40",
              into<read_string, BALLAST_MEMBER(name)>},
    SchemaKey{"kafka.version", "version", "3.9.2", "which Kafka of the cache runs",
              into<read_string, BALLAST_MEMBER(kafka.version)>},
    SchemaKey{"kafka.replicas", "integer", "3", "brokers",
              into<read_integer, BALLAST_MEMBER(kafka.replicas)>},
    SchemaKey{"kafka.removed", "list", "[]", "brokers that left a gap; Ballast writes it",
              into<read_strings, BALLAST_MEMBER(kafka.removed)>},
    SchemaKey{"kafka.racks", "list", "[]", "racks, dealt out to the brokers in turn",
              into<read_strings, BALLAST_MEMBER(kafka.racks)>},
    SchemaKey{"kafka.jvm.heap", "size", "from memory, else 512Mi", "-Xms and -Xmx of a broker",
              into<read_size, BALLAST_MEMBER(kafka.jvm.heap)>},
    SchemaKey{"kafka.jvm.options", "list", "[]", "more options of the JVM; they win over ours",
              into<read_strings, BALLAST_MEMBER(kafka.jvm.options)>},
    SchemaKey{"kafka.jvm.home", "path", "JAVA_HOME, else Java 17", "the Java to run",
              into<read_string, BALLAST_MEMBER(kafka.jvm.home)>},
    SchemaKey{"kafka.memory", "size", "the cgroup's limit", "a broker's memory, which heap follows",
              into<read_size, BALLAST_MEMBER(kafka.memory)>},
    SchemaKey{"kafka.listeners", "list", "[]", "further listeners, for clients outside",
              into<read_listeners, BALLAST_MEMBER(kafka.listeners)>},
    SchemaKey{"kafka.plugins", "list", "[]", "jars, or folders of jars, behind Kafka's own",
              into<read_strings, BALLAST_MEMBER(kafka.plugins)>},
    SchemaKey{"kafka.config", "map", "{}", "server.properties keys",
              into<read_map, BALLAST_MEMBER(kafka.config)>},
    SchemaKey{"kafka.storage.dirs", "list", "[data]",
              "log directories: absolute, or relative to the node's volume",
              into<read_strings, BALLAST_MEMBER(kafka.storage_dirs)>},
    SchemaKey{"controllers.replicas", "odd integer", "0: brokers are controllers, too",
              "controllers on nodes of their own, without ZooKeeper",
              into<read_integer, BALLAST_MEMBER(controllers.replicas)>},
    SchemaKey{"controllers.migration", "phase", "none",
              "of a migration from ZooKeeper; Ballast writes it",
              into<read_string, BALLAST_MEMBER(controllers.migration)>},
    SchemaKey{"controllers.jvm.heap", "size", "from memory, else 256Mi",
              "-Xms and -Xmx of a controller",
              into<read_size, BALLAST_MEMBER(controllers.jvm.heap)>},
    SchemaKey{"controllers.jvm.options", "list", "[]",
              "more options of the JVM; they win over ours",
              into<read_strings, BALLAST_MEMBER(controllers.jvm.options)>},
    SchemaKey{"controllers.jvm.home", "path", "JAVA_HOME, else Java 17", "the Java to run",
              into<read_string, BALLAST_MEMBER(controllers.jvm.home)>},
    SchemaKey{"controllers.memory", "size", "the cgroup's limit",
              "a controller's memory, which heap follows",
              into<read_size, BALLAST_MEMBER(controllers.memory)>},
    SchemaKey{"zookeeper.version", "version", "what Kafka brings", "another ZooKeeper 3.8 or 3.9",
              into<read_string, BALLAST_MEMBER(zookeeper.version)>},
    SchemaKey{"zookeeper.replicas", "odd integer", "3", "ZooKeeper servers",
              into<read_integer, BALLAST_MEMBER(zookeeper.replicas)>},
    SchemaKey{"zookeeper.jvm.heap", "size", "from memory, else 256Mi", "-Xms and -Xmx of a server",
              into<read_size, BALLAST_MEMBER(zookeeper.jvm.heap)>},
    SchemaKey{"zookeeper.jvm.options", "list", "[]", "more options of the JVM; they win over ours",
              into<read_strings, BALLAST_MEMBER(zookeeper.jvm.options)>},
    SchemaKey{"zookeeper.jvm.home", "path", "JAVA_HOME, else Java 17", "the Java to run",
              into<read_string, BALLAST_MEMBER(zookeeper.jvm.home)>},
    SchemaKey{"zookeeper.memory", "size", "the cgroup's limit",
              "a server's memory, which heap follows",
              into<read_size, BALLAST_MEMBER(zookeeper.memory)>},
    SchemaKey{"zookeeper.config", "map", "{}", "zoo.cfg keys",
              into<read_map, BALLAST_MEMBER(zookeeper.config)>},
    SchemaKey{"logging.level", "level", "INFO", "TRACE, DEBUG, INFO, WARN, ERROR, FATAL or OFF",
              into<read_level, BALLAST_MEMBER(logging.level)>},
    SchemaKey{"logging.format", "text or json", "text", "form of the log files",
              into<read_format, BALLAST_MEMBER(logging.format)>},
    SchemaKey{"metrics.rules.kafka", "path", "our own", "jmx_exporter rules for brokers",
              into<read_string, BALLAST_MEMBER(metrics.kafka_rules)>},
    SchemaKey{"metrics.rules.zookeeper", "path", "our own", "the same for ZooKeeper servers",
              into<read_string, BALLAST_MEMBER(metrics.server_rules)>},
    SchemaKey{"metrics.web", "path", "open, in clear", "web.yml of the port with metrics",
              into<read_string, BALLAST_MEMBER(metrics.web)>},
    SchemaKey{"authorization.superUsers", "list", "[]", "who may do all; turns ACLs on",
              into_authorization<read_strings, BALLAST_MEMBER(authorization.super_users)>},
    SchemaKey{"authorization.allowEveryoneIfNoAclFound", "true or false", "false",
              "what has no ACL is for everybody; turns ACLs on",
              into_authorization<read_boolean, BALLAST_MEMBER(authorization.allow_everyone)>},
    SchemaKey{"secrets.vault.address", "URL", "none", "HashiCorp Vault or OpenBao",
              into<read_string, BALLAST_MEMBER(security.vault.address)>},
    SchemaKey{"secrets.vault.ca", "path", "of the machine", "whose certificate it shows, in PEM",
              into<read_string, BALLAST_MEMBER(security.vault.ca)>},
    SchemaKey{"secrets.vault.namespace", "name", "none", "in which all of it is",
              into<read_string, BALLAST_MEMBER(security.vault.name_space)>},
    SchemaKey{"secrets.vault.login", "token, approle or kubernetes", "none", "how agents log in",
              into<read_string, BALLAST_MEMBER(security.vault.login)>},
    SchemaKey{"secrets.vault.mount", "name", "as the login", "where that is mounted below auth/",
              into<read_string, BALLAST_MEMBER(security.vault.mount)>},
    SchemaKey{"secrets.vault.role", "name", "none", "of `login: kubernetes`",
              into<read_string, BALLAST_MEMBER(security.vault.role)>},
    SchemaKey{"secrets.vault.credentials", "path", "the pod's",
              "file with the token; of approle a folder with role-id and secret-id",
              into<read_string, BALLAST_MEMBER(security.vault.credentials)>},
    SchemaKey{"tls.certificates", "path", "our own",
              "folder with tls.crt, tls.key and ca.crt of the clients' listeners, or vault:PLACE",
              into<read_string, BALLAST_MEMBER(security.certificates)>},
    SchemaKey{"tls.replication", "true or false", "false", "brokers meet over TLS",
              into<read_boolean, BALLAST_MEMBER(security.replication_tls)>},
    SchemaKey{"tls.replicationPort", "9091 or 9089", "9091", "where they meet; Ballast writes it",
              into<read_integer, BALLAST_MEMBER(security.replication_port)>},
    SchemaKey{"tls.replicationMoves", "true or false", "false",
              "the other port is open, too; Ballast writes it",
              into<read_boolean, BALLAST_MEMBER(security.replication_moves)>},
    SchemaKey{"tls.zookeeper", "true or false", "false",
              "ZooKeeper's servers and their clients meet over TLS, with a login",
              into<read_boolean, BALLAST_MEMBER(security.zookeeper_tls)>},
    SchemaKey{"tls.zookeeperMoves", "true or false", "false",
              "its servers still take who comes in clear; Ballast writes it",
              into<read_boolean, BALLAST_MEMBER(security.zookeeper_moves)>},
    SchemaKey{"kerberos.realm", "name", "none", "of listeners with `authentication: kerberos`",
              into<read_string, BALLAST_MEMBER(security.realm)>},
    SchemaKey{"kerberos.kdc", "list", "of /etc/krb5.conf", "its servers: host, or host:port",
              into<read_strings, BALLAST_MEMBER(security.kdcs)>},
    SchemaKey{"kerberos.keytab", "path", "none",
              "of each broker, with {node} for its name; or vault:PLACE",
              into<read_string, BALLAST_MEMBER(security.keytab)>},
    SchemaKey{"oauth.issuer", "URL", "any", "who makes the tokens of `authentication: oauthbearer`",
              into<read_string, BALLAST_MEMBER(security.oauth_issuer)>},
    SchemaKey{"oauth.keys", "URL", "none", "its public keys (JWKS)",
              into<read_string, BALLAST_MEMBER(security.oauth_keys)>},
    SchemaKey{"oauth.audience", "name", "any", "for whom its tokens are",
              into<read_string, BALLAST_MEMBER(security.oauth_audience)>},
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

}  // namespace ballast::document
