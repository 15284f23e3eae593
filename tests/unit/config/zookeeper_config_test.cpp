#include "agent/config/zookeeper_config.hpp"
#include "agent/config/zookeeper_security.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/properties.hpp"
#include "common/document/owned_keys.hpp"
#include "tests/unit/config/golden.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::agent {
namespace {

constexpr const char* kDynamicFile = "/node/config/zoo.cfg.dynamic";
const NodeIdentity kServer = test::example_node(Role::zookeeper, 1);

std::map<std::string, std::string> rendered_zoo_cfg(const std::string& body) {
    return parse_properties(
        render_zoo_cfg(test::parsed(body), kServer, test::example_paths(), kDynamicFile));
}

TEST(ZooKeeperConfig, OfTheExample) {
    const auto document = test::parsed("zookeeper:\n  config: {tickTime: 2000}\n");
    test::expect_golden(render_zoo_cfg(document, kServer, test::example_paths(), kDynamicFile),
                        document, "zoo.cfg");
    test::expect_golden(render_dynamic_config(document, kServer), document, "zoo.cfg.dynamic");
}

TEST(ZooKeeperConfig, UsersWinOverDefaults) {
    const auto all = rendered_zoo_cfg(
        "zookeeper:\n  config: {initLimit: 20, maxClientCnxns: 100, x: \"\\n\"}\n");
    EXPECT_EQ(all.at("initLimit"), "20");
    EXPECT_EQ(all.at("maxClientCnxns"), "100");
    EXPECT_EQ(all.at("x"), "\n");
    EXPECT_EQ(all.at("syncLimit"), "5");
}

TEST(ZooKeeperConfig, AServerJoinsWithoutAVote) {
    const std::string members = "server.1=a:1:2:participant;a:3\nversion=100000001";
    const std::string wanted =
        "server.1=a:1:2:participant;a:3\nserver.2=b:1:2:participant;b:3\n"
        "server.3=c:1:2:participant;c:3\n";
    EXPECT_EQ(render_joining_config(members, wanted, 3),
              "server.1=a:1:2:participant;a:3\nserver.3=c:1:2:observer;c:3\n")
        << "others that join are none of its business";
    EXPECT_EQ(render_joining_config(members, wanted, 1), "server.1=a:1:2:participant;a:3\n")
        << "a member that lost its data is one still";
}

TEST(ZooKeeperConfig, OnlyADigestOfThePasswordIsThere) {
    // As DigestAuthenticationProvider.main prints it for "super:admin".
    const auto digest = super_digest("admin");
    EXPECT_EQ(digest, "super:xQJmxLMiHGwaqBvst5y6rkB6HQs=");
    constexpr const char* kKey = "DigestAuthenticationProvider.superDigest";
    const auto rendered = [&](const std::string& body) {
        return parse_properties(render_zoo_cfg(test::parsed(body), kServer, test::example_paths(),
                                               kDynamicFile, digest));
    };
    EXPECT_EQ(rendered("").at(kKey), digest);
    EXPECT_EQ(
        rendered("zookeeper:\n  config: {DigestAuthenticationProvider.superDigest: s}\n").at(kKey),
        "s");
}

TEST(ZooKeeperConfig, WhatGuardsTheEnsembleIsOwned) {
    const auto all = rendered_zoo_cfg("");
    for (const char* key :
         {"dataDir", "dynamicConfigFile", "reconfigEnabled", "standaloneEnabled",
          "admin.enableServer", "4lw.commands.whitelist", "electionPortBindRetry"}) {
        EXPECT_TRUE(all.contains(key)) << key;
        EXPECT_TRUE(document::find_owned_key(Role::zookeeper, key)) << key;
    }
}

TEST(ZooKeeperConfig, AServerThatIsFoundByANameListensOnAllAddresses) {
    auto server = kServer;
    server.zookeepers = {{1, "zk-1.example"}, {2, "10.0.0.7"}, {3, "fd00::7"}};
    EXPECT_EQ(render_dynamic_config({}, server),
              "server.1=zk-1.example:2888:3888:participant;0.0.0.0:2181\n"
              "server.2=10.0.0.7:2888:3888:participant;10.0.0.7:2181\n"
              "server.3=[fd00::7]:2888:3888:participant;[fd00::7]:2181\n");
    EXPECT_FALSE(rendered_zoo_cfg("").contains("quorumListenOnAllIPs"));
    server.address = "zk-1.example";
    const auto all =
        parse_properties(render_zoo_cfg({}, server, test::example_paths(), kDynamicFile));
    EXPECT_EQ(all.at("quorumListenOnAllIPs"), "true");
}

constexpr const char* kTls = "tls: {zookeeper: true}\nzookeeper: {version: 3.8.6}\n";

TEST(ZooKeeperConfig, WithTlsOnlyTheAgentComesInClear) {
    auto server = kServer;
    server.zookeepers = {{1, "zk-1.example"}, {2, "10.0.0.7"}, {3, "127.10.1.3"}};
    EXPECT_EQ(render_dynamic_config(test::parsed(kTls), server),
              "server.1=zk-1.example:2888:3888:participant;127.0.0.1:2181\n"
              "server.2=10.0.0.7:2888:3888:participant;127.0.0.1:2181\n"
              "server.3=127.10.1.3:2888:3888:participant;127.10.1.3:2181\n");
    const auto all = rendered_zoo_cfg(kTls);
    EXPECT_EQ(all.at("secureClientPort"), "2281");
    EXPECT_EQ(all.at("secureClientPortAddress"), "127.10.1.1");
    EXPECT_EQ(all.at("enforce.auth.schemes"), "sasl");
    EXPECT_EQ(all.at("quorum.auth.serverRequireSasl"), "true");
    EXPECT_EQ(all.at("ssl.quorum.keyStore.location"),
              "/run/user/1000/ballast/demo/node/listener.pem");
    for (const auto& [key, value] : all) {
        EXPECT_FALSE(value.contains("password")) << key;
    }
}

// Each state reaches the one before and the one after it.
TEST(ZooKeeperConfig, OnTheWayToTlsItTakesBoth) {
    struct Row {
        const char* tls;
        const char* ssl_quorum;
        const char* learner_logs_in;
        const char* both;
        const char* only_tls;
    };
    for (const auto& row :
         {Row{"zookeeperMoves: true", "false", "false", "true", "false"},
          Row{"zookeeper: true, zookeeperMoves: true", "true", "true", "true", "false"},
          Row{"zookeeper: true", "true", "true", "false", "true"}}) {
        const auto all =
            rendered_zoo_cfg(fmt::format("tls: {{{}}}\nzookeeper: {{version: 3.8.6}}\n", row.tls));
        EXPECT_EQ(all.at("secureClientPort"), "2281") << row.tls;
        EXPECT_EQ(all.at("sslQuorum"), row.ssl_quorum) << row.tls;
        EXPECT_EQ(all.at("quorum.auth.learnerRequireSasl"), row.learner_logs_in) << row.tls;
        EXPECT_EQ(all.at("portUnification"), row.both) << row.tls;
        EXPECT_EQ(all.at("quorum.auth.serverRequireSasl"), row.only_tls) << row.tls;
        EXPECT_EQ(all.at("enforce.auth.enabled"), row.only_tls) << row.tls;
    }
    auto server = kServer;
    server.zookeepers = {{2, "10.0.0.7"}};
    EXPECT_EQ(
        render_dynamic_config(
            test::parsed(
                "tls: {zookeeper: true, zookeeperMoves: true}\nzookeeper: {version: 3.8.6}\n"),
            server),
        "server.2=10.0.0.7:2888:3888:participant;10.0.0.7:2181\n");
}

TEST(ZooKeeperConfig, ServersAndBrokersKnowOnePassword) {
    EXPECT_EQ(render_zookeeper_jaas(Role::kafka, "word"),
              "Client { org.apache.zookeeper.server.auth.DigestLoginModule required "
              "username=\"ballast\" password=\"word\"; };\n");
    EXPECT_EQ(render_zookeeper_jaas(Role::controller, "word"),
              render_zookeeper_jaas(Role::kafka, "word"))
        << "in a migration it is a client, too";
    const auto server = render_zookeeper_jaas(Role::zookeeper, "word");
    for (const auto* part : {"Server { ", "QuorumServer { ", "QuorumLearner { "}) {
        EXPECT_THAT(server, ::testing::HasSubstr(part));
    }
    EXPECT_THAT(server, ::testing::HasSubstr("user_ballast=\"word\""));
}

// Each line of the file that ZooKeeper keeps, what we gave and what is wanted now.
TEST(ZooKeeperConfig, OnlyWhatWeGaveFollowsAMove) {
    const std::string given = "server.1=a:1;a:2\nserver.2=b:1;b:2\nserver.3=c:1;c:2\n";
    const std::string wanted = "server.1=x:1;x:2\nserver.2=b:1;b:2\nserver.4=y:1;y:2\n";
    struct Row {
        const char* members;
        const char* after;
        const char* why;
    };
    const Row rows[] = {
        {"server.1=a:1;a:2\nserver.2=b:1;b:2", "server.1=x:1;x:2\nserver.2=b:1;b:2", "moved"},
        {"server.1=z:1;z:2\n", "server.1=z:1;z:2\n", "a reconfiguration moved it elsewhere"},
        {"server.1=a:1:observer;a:2\n", "server.1=a:1:observer;a:2\n", "it has another role now"},
        {"server.3=c:1;c:2\n", "server.3=c:1;c:2\n", "members leave by a reconfiguration only"},
        {"server.2=b:1;b:2\n", "server.2=b:1;b:2\n", "members join by a reconfiguration only"},
        {"version=1\n\n", "version=1\n\n", "no member"},
        {"", "", "an empty file"},
    };
    for (const auto& row : rows) {
        EXPECT_EQ(follow_moves(row.members, given, wanted), row.after) << row.why;
    }
}

TEST(ZooKeeperConfig, FindsTheDynamicFileThatZooKeeperWroteDown) {
    EXPECT_EQ(current_dynamic_file("tickTime=2000\n"), std::nullopt);
    EXPECT_EQ(current_dynamic_file(""), std::nullopt);
    // As QuorumPeerConfig.editStaticConfig leaves it: our lines, then its own.
    EXPECT_EQ(current_dynamic_file("# head\nstandaloneEnabled=false\ntickTime=2000\n"
                                   "dynamicConfigFile=/n/config/zoo.cfg.dynamic.100000000\n"),
              "/n/config/zoo.cfg.dynamic.100000000");
    const test::TemporaryFolder odd;
    const auto file = odd.path() / "a b=c#" / "zoo.cfg.dynamic";
    EXPECT_EQ(current_dynamic_file(render_zoo_cfg({}, kServer, test::example_paths(), file)), file);
}

}  // namespace
}  // namespace ballast::agent
