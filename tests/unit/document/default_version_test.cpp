// Which Kafka version a configuration gets if it names none.
#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "common/document/document.hpp"

namespace ballast::document {
namespace {

// "VERSION/ZOOKEEPER SERVERS", or the problems.
std::string version_and_servers(const std::string& body, const Document* accepted = nullptr,
                                std::string_view new_version = {}) {
    const auto reading = read("apiVersion: ballast/v1\n" + body, "", accepted, false, new_version);
    return reading ? reading->document.kafka.version + "/" +
                         std::to_string(reading->document.zookeeper.replicas)
                   : to_lines(reading.error());
}

TEST(DefaultVersion, ANewClusterGetsKafkaFour) {
    EXPECT_EQ(version_and_servers(""), "4.4.0/0");
    EXPECT_EQ(version_and_servers("zookeeper: {replicas: 0}\n"), "4.4.0/0");
    EXPECT_EQ(version_and_servers("controllers: {replicas: 3}\n"), "4.4.0/0");
    EXPECT_EQ(version_and_servers("tls: {zookeeper: false}\n"), "4.4.0/0");
}

TEST(DefaultVersion, AFileThatConfiguresZooKeeperGetsKafkaThree) {
    EXPECT_EQ(version_and_servers("zookeeper: {replicas: 1}\n"), "3.9.2/1");
    EXPECT_EQ(version_and_servers("zookeeper: {jvm: {heap: 256Mi}}\n"), "3.9.2/3");
}

TEST(DefaultVersion, TheCommandLineChoosesTheQuorumOfAFileWithoutAVersion) {
    EXPECT_EQ(version_and_servers("", nullptr, "3.8.1"), "3.8.1/3");
    EXPECT_EQ(version_and_servers("", nullptr, "4.3.2"), "4.3.2/0");
    EXPECT_EQ(version_and_servers("kafka: {version: 4.2.2}\n", nullptr, "3.8.1"), "4.2.2/0");
}

TEST(DefaultVersion, AnExistingClusterKeepsItsVersion) {
    for (const std::string version : {"3.7.2", "3.9.2", "4.1.2", "4.4.0"}) {
        const auto accepted = new_document(version);
        EXPECT_EQ(version_and_servers("", &accepted),
                  version + (version.starts_with("3.") ? "/3" : "/0"));
    }
}

TEST(DefaultVersion, AStoredTextKeepsItsMeaning) {
    const auto stored = read_accepted("apiVersion: ballast/v1\n", "");
    ASSERT_TRUE(stored);
    EXPECT_EQ(stored->kafka.version, "3.9.2");
    EXPECT_EQ(stored->zookeeper.replicas, 3);
}

}  // namespace
}  // namespace ballast::document
