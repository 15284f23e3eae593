#include "coordinator/admin/certificates/served_certificates.hpp"

#include <gmock/gmock.h>

#include "common/cluster/ports.hpp"

namespace ballast {
namespace {

using ::testing::ElementsAre;

const ClusterFolder kFolder{"/c"};

NodeIdentity node(Role role, const std::string& name, const std::string& address) {
    NodeIdentity identity;
    identity.role = role;
    identity.name = name;
    identity.address = address;
    return identity;
}

// "whose: port, port"
std::vector<std::string> shown(const document::Document& document) {
    std::vector<std::string> lines;
    for (const auto& kept : kept_certificates(kFolder,
                                              {node(Role::zookeeper, "zookeeper-1", "127.1.1.1"),
                                               node(Role::kafka, "kafka-0", "127.1.2.1")},
                                              document)) {
        auto line = kept.whose + ":";
        for (const auto& port : kept.ports) {
            line += " " + port.name + "=" + std::to_string(port.port);
        }
        lines.push_back(line);
    }
    return lines;
}

TEST(ServedCertificates, AreThoseOfEachPortWithTls) {
    document::Document document;
    EXPECT_THAT(shown(document), ElementsAre("authority:", "operator:", "coordinator:",
                                             "zookeeper-1: agent=7443", "kafka-0: agent=7443"));
    document.kafka.listeners = {
        {.name = "clients", .port = 9092, .type = "internal", .advertised = {}, .tls = true},
        {.name = "open", .port = 9100, .type = "internal", .advertised = {}}};
    document.security.zookeeper_tls = true;
    EXPECT_THAT(shown(document), ElementsAre("authority:", "operator:", "coordinator:",
                                             "zookeeper-1: agent=7443 clients=2281",
                                             "kafka-0: agent=7443 clients=9092"));
}

TEST(ServedCertificates, ForClientsMayBeOfAnotherAuthority) {
    document::Document document;
    document.security.certificates = "/given/{node}";
    document.security.replication_tls = true;
    document.kafka.listeners = {
        {.name = "clients", .port = 9092, .type = "internal", .advertised = {}, .tls = true}};
    const auto all = kept_certificates(kFolder, {node(Role::kafka, "kafka-0", "a")}, document);
    ASSERT_EQ(all.size(), 5U);
    EXPECT_EQ(all.at(3).ports.back().port, ports::kReplication);
    EXPECT_EQ(all.back().whose, "kafka-0, for clients");
    EXPECT_EQ(all.back().file, "/given/kafka-0/tls.crt");
    EXPECT_EQ(all.back().ports.front().name, "clients");
    document.security.certificates = "vault:pki/sign/kafka";
    auto broker = node(Role::kafka, "kafka-0", "a");
    broker.secrets_dir = "/dev/shm/x";
    EXPECT_EQ(kept_certificates(kFolder, {broker}, document).back().file, "/dev/shm/x/clients.pem");
}

}  // namespace
}  // namespace ballast
