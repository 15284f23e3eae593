#include "agent/config/remote_index.hpp"

#include <gtest/gtest.h>

#include <string>

#include "agent/config/server_properties.hpp"
#include "common/base/properties.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::agent {
namespace {

constexpr const char* kIndexListener = "remote.log.metadata.manager.listener.name";

auto rendered_with_tiers(const std::string& config, const std::string& tls = "{}") {
    const auto document = test::parsed(
        "kafka:\n  listeners: [{name: words, port: 9103, type: internal, authentication: "
        "scram-sha-512}]\n  config: {remote.log.storage.system.enable: true, " +
        config + "}\ntls: " + tls);
    return parse_properties(render_server_properties(document, test::example_node(Role::kafka, 0),
                                                     test::example_paths(),
                                                     ReplicationSecurity::sasl));
}

TEST(RemoteIndex, LogsInAsTheBrokerDoes) {
    const auto all = rendered_with_tiers("remote.log.metadata.manager.impl.prefix: own.",
                                         "{replication: true, replicationPort: 9089}");
    const std::string client = "own.remote.log.metadata.common.client.";
    EXPECT_EQ(all.at(kIndexListener), "REPLICATION2");
    EXPECT_EQ(all.at(client + "sasl.jaas.config"),
              "${index:/run/user/1000/ballast/demo/node:replication.jaas}");
    EXPECT_EQ(all.at("config.providers"), "dir") << "or Kafka 3.9 would log the password";
    EXPECT_EQ(all.at(client + "ssl.truststore.location"),
              all.at("listener.name.replication2.ssl.truststore.location"));
    EXPECT_EQ(rendered_with_tiers(std::string(kIndexListener) + ": WORDS").at(kIndexListener),
              "REPLICATION");
    EXPECT_FALSE(index_logs_in_as_broker({}));
}

TEST(RemoteIndex, KeepsAConnectionThatWorks) {
    const std::string named = std::string(kIndexListener) + ": ";
    for (const auto& config :
         {named + "CLIENTS", named + "'${dir:/etc/kafka:listener}'",
          named + "WORDS, rlmm.config.remote.log.metadata.producer.sasl.mechanism: SCRAM-SHA-512",
          named + "WORDS, remote.log.metadata.manager.class.name: com.example.Index"}) {
        const auto all = rendered_with_tiers(config);
        EXPECT_NE(all.at(kIndexListener), "REPLICATION") << config;
        EXPECT_FALSE(all.contains("rlmm.config.remote.log.metadata.common.client.sasl.mechanism"));
    }
}

}  // namespace
}  // namespace ballast::agent
