#include "agent/canary/client_ports.hpp"

#include <gmock/gmock.h>

namespace ballast::agent {
namespace {

TEST(ClientPorts, LeaveOutThoseOfNodesAndThoseThatRequireACertificate) {
    const auto ports = find_client_ports(
        {{"listeners",
          "REPLICATION2://[::1]:9089,AGENT://127.0.0.1:9090,CLIENTS://:9092,CERTS://:9093,"
          "SCRAM://[::1]:9094,CONTROLLER://:9088,BROKEN://:99999"},
         {"listener.security.protocol.map",
          "REPLICATION2:SASL_SSL,AGENT:SASL_PLAINTEXT,CLIENTS:PLAINTEXT,CERTS:SSL,SCRAM:SASL_SSL,"
          "CONTROLLER:SASL_PLAINTEXT,BROKEN:PLAINTEXT"},
         {"ssl.client.auth", "none"},
         {"listener.name.certs.ssl.client.auth", "required"}});
    EXPECT_THAT(ports, ::testing::ElementsAre(ClientPort{9092, false}, ClientPort{9094, true}));
}

}  // namespace
}  // namespace ballast::agent
