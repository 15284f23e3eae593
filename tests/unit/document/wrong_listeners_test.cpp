// Listeners, and what else says who gets in, written wrong.
#include "tests/unit/document/wrong_document.hpp"

namespace ballast::document {
namespace {

class WrongListener : public ::testing::TestWithParam<Wrong> {};

TEST_P(WrongListener, SaysWhereAndWhatWouldBeRight) {
    expect_refused(GetParam());
}

constexpr Wrong kListeners[] = {
    {"ListenerWithoutQuotes", "kafka: {listeners: [{advertised: b-{id}:1}]}\n", 2, "", "flow",
     "in quotes"},
    {"ListenerIsAWord", "kafka:\n  listeners:\n    - external\n", 4, "kafka.listeners[0]",
     "expected a map", "name: external"},
    {"ListenerTls",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: internal, tls: maybe}\n", 4,
     "kafka.listeners[0].tls", "neither true nor false", "use true"},
    {"ListenerLogin",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: internal, authentication: "
     "password}\n",
     4, "kafka.listeners[0].authentication", "not a supported authentication type",
     "scram-sha-512"},
    {"ListenerCertificateInClear",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: internal, authentication: mtls}\n", 4,
     "kafka.listeners[0].authentication", "over TLS", "tls: true"},
    {"ZooKeeperVersion", "zookeeper: {version: 3.7.2}\n", 2, "zookeeper.version",
     "not a supported ZooKeeper version", "3.8.6"},
    {"ListenerUnknownKey",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: name, advertized: \"b-{id}:1\"}\n", 4,
     "kafka.listeners[0].advertised", "requires an advertised address", "host:port"},
    {"ListenerNoName", "kafka:\n  listeners:\n    - {port: 9094, type: internal}\n", 4,
     "kafka.listeners[0].name", "''", "like external"},
    {"ListenerName", "kafka:\n  listeners:\n    - {name: my-own, port: 9094, type: internal}\n", 4,
     "kafka.listeners[0].name", "'my-own'", "a-z and 0-9"},
    {"ListenerOwnName", "kafka:\n  listeners:\n    - {name: clients, port: 9094, type: internal}\n",
     4, "kafka.listeners[0].port", "on 9092", "port: 9092"},
    {"ListenerBrokersName",
     "kafka:\n  listeners:\n    - {name: replication, port: 9094, type: internal}\n", 4,
     "kafka.listeners[0].name", "is reserved", "another name"},
    {"KerberosWithoutARealm",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: internal, authentication: "
     "kerberos}\n",
     1, "kerberos.realm", "is missing", "EXAMPLE.ORG"},
    {"KerberosWithoutAKeytab",
     "kerberos: {realm: A.ORG}\nkafka:\n  listeners:\n    - {name: x, port: 9094, type: internal, "
     "authentication: kerberos}\n",
     2, "kerberos.keytab", "is missing", "{node}.keytab"},
    {"KerberosRealm", "kerberos: {realm: \"A B\"}\n", 2, "kerberos.realm", "'A B'", "EXAMPLE.ORG"},
    {"KerberosKdc", "kerberos: {realm: A.ORG, kdc: [a, \"kdc.a.org:x\"]}\n", 2, "kerberos.kdc[1]",
     "'kdc.a.org:x'", "host:port"},
    {"KerberosKeytab", "kerberos: {realm: A.ORG, keytab: my.keytab}\n", 2, "kerberos.keytab",
     "not an absolute", "starting with /"},
    {"TokensWithoutKeys",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: internal, authentication: "
     "oauthbearer}\noauth: {issuer: i, audience: a}\n",
     5, "oauth.keys", "is missing", "https://"},
    {"TokenKeys", "oauth: {keys: /etc/keys}\n", 2, "oauth.keys", "not a URL", "https://"},
    {"ReplicationPort", "tls: {replicationPort: 9095}\n", 2, "tls.replicationPort",
     "9095 is not a valid inter-broker port", "remove it"},
    {"CertificatesFolder", "tls: {certificates: files}\n", 2, "tls.certificates", "not an absolute",
     "starting with /"},
    {"ZooKeeperThatKeepsItsCertificate", "tls: {zookeeper: true}\n", 1, "zookeeper.version",
     "3.8.5 or later", "--zookeeper 3.8.6"},
    {"ZooKeeperThatIsTooOld", "zookeeper: {version: 3.8.4}\ntls: {zookeeper: true}\n", 2,
     "zookeeper.version", "3.8.4 does not", "use 3.8.6"},
    {"ZooKeeperTlsTwice",
     "tls: {zookeeper: true}\nzookeeper: {version: 3.8.6, config: {ssl.clientAuth: need}}\n", 3,
     "zookeeper.config.ssl.clientAuth", "also sets this key", "one of them"},
    {"ZooKeeperTlsTwiceInKafka",
     "tls: {zookeeper: true}\nzookeeper: {version: 3.8.6}\nkafka: {config: "
     "{zookeeper.ssl.client.enable: true}}\n",
     4, "kafka.config.zookeeper.ssl.client.enable", "also sets this key", "one of them"},
    {"AuthorizationTwice",
     "authorization: {superUsers: []}\nkafka:\n  config: {super.users: User:a}\n", 4,
     "kafka.config.super.users", "also sets this key", "one of them"},
    {"SuperUser", "authorization: {superUsers: [\"User:a;User:b\"]}\n", 2,
     "authorization.superUsers[0]", "'User:a;User:b'", "User:admin"},
    {"ListenerNameTwice",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: internal}\n    - {name: x, port: "
     "9095, type: internal}\n",
     5, "kafka.listeners[1].name", "appears twice", "its own name"},
    {"ListenerPortWord", "kafka:\n  listeners:\n    - {name: x, port: http, type: internal}\n", 4,
     "kafka.listeners[0].port", "'http'", "whole number"},
    {"ListenerNoPort", "kafka:\n  listeners:\n    - {name: x, type: internal}\n", 4,
     "kafka.listeners[0].port", "0 is not a valid listener port", "like 9094"},
    {"ListenerHighPort", "kafka:\n  listeners:\n    - {name: x, port: 65500, type: internal}\n", 4,
     "kafka.listeners[0].port", "65500 is not a valid listener port", "65000"},
    {"ListenerBrokersPort", "kafka:\n  listeners:\n    - {name: x, port: 9092, type: internal}\n",
     4, "kafka.listeners[0].port", "(clients)", "like 9094"},
    {"ListenerProbesPort", "kafka:\n  listeners:\n    - {name: x, port: 7080, type: internal}\n", 4,
     "kafka.listeners[0].port", "(probes)", "like 9094"},
    {"ListenerPortTwice",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: internal}\n    - {name: y, port: "
     "9094, type: internal}\n",
     5, "kafka.listeners[1].port", "appears twice", "its own port"},
    {"ListenerType", "kafka:\n  listeners:\n    - {name: x, port: 9094, type: ingress}\n", 4,
     "kafka.listeners[0].type", "'ingress'", "internal, nodeport, loadbalancer, name"},
    {"ListenerInternalAdvertised",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: internal, advertised: "
     "\"b-{id}:1\"}\n",
     4, "kafka.listeners[0].advertised", "own address", "type: name"},
    {"AdvertisedNoPort",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: name, advertised: "
     "\"b-{id}.example\"}\n",
     4, "kafka.listeners[0].advertised", "'b-0.example' has no port", "host:port"},
    {"AdvertisedNoHost",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: name, advertised: \":909{id}\"}\n", 4,
     "kafka.listeners[0].advertised", "has no host", "host:port"},
    {"AdvertisedBadPort",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: name, advertised: \"b-{id}:http\"}\n",
     4, "kafka.listeners[0].advertised", "'http' is not a port", "host:port"},
    {"AdvertisedPortTooHigh",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: name, advertised: \"b:6553{id}4\"}\n",
     4, "kafka.listeners[0].advertised", "'655304' is not a port", "32090+{id}"},
    {"AdvertisedProtocol",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: name, advertised: "
     "\"PLAINTEXT://b-{id}:1\"}\n",
     4, "kafka.listeners[0].advertised", "'PLAINTEXT://b-0' is neither", "host:port"},
    {"AdvertisedPlaceholder",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: name, advertised: \"b-{node}:1\"}\n",
     4, "kafka.listeners[0].advertised", "'b-{node}' is neither", "{id}"},
    {"AdvertisedEverywhere",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: name, advertised: "
     "\"0.0.0.0:909{id}\"}\n",
     4, "kafka.listeners[0].advertised", "clients cannot connect to", "host:port"},
    {"AdvertisedOfAnotherBroker",
     "kafka:\n  listeners:\n    - {name: x, port: 9094, type: name, advertised: "
     "\"b-0.example:9094\"}\n",
     4, "kafka.listeners[0].advertised",
     "b-0.example:9094 would be advertised by both broker 0 and broker 1", "{id}"},
    {"AdvertisedOfAnotherListener",
     "kafka:\n  listeners:\n"
     "    - {name: x, port: 9094, type: name, advertised: \"b-{id}:1\"}\n"
     "    - {name: y, port: 9095, type: name, advertised: \"B-{id}:1\"}\n",
     5, "kafka.listeners[1].advertised", "another listener of broker 0", "host:port"},
};

INSTANTIATE_TEST_SUITE_P(Listeners, WrongListener, ::testing::ValuesIn(kListeners), kNameOfWrong);

}  // namespace
}  // namespace ballast::document
