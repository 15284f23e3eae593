// The keys of kafka.config that begin with the name of a listener.
#include <gmock/gmock.h>

#include "common/document/document.hpp"

namespace ballast::document {
namespace {

std::string verdict_on_listener_key(const std::string& key, const std::string& version = "4.4.0") {
    const auto reading = read("apiVersion: ballast/v1\nkafka:\n  version: " + version +
                                  "\n  listeners: [{name: apps, port: 9095, type: internal}]\n"
                                  "  config: {listener.name." +
                                  key + ": PLAIN}",
                              "cluster.yaml");
    return reading ? to_lines(reading->warnings) : "refused: " + to_lines(reading.error());
}

TEST(ListenerKeys, WarnIfTheyNameNoListener) {
    for (const std::string name :
         {"apps", "clients", "replication", "replication2", "controller", "controller2"}) {
        EXPECT_EQ(verdict_on_listener_key(name + ".ssl.protocol"), "") << name;
    }
    EXPECT_THAT(verdict_on_listener_key("app.ssl.protocol"),
                testing::ContainsRegex("^cluster.yaml:5:.*no listener 'app'.*apps"));
    EXPECT_THAT(verdict_on_listener_key("APPS.ssl.protocol"),
                testing::ContainsRegex("^refused: .*no listener 'APPS'.*apps"));
    EXPECT_THAT(verdict_on_listener_key("controller.ssl.protocol", "3.9.2"),
                testing::HasSubstr("no listener 'controller'"));
}

TEST(ListenerKeys, AreCheckedForTheListenerThatSharesThem) {
    const std::string moved =
        "apiVersion: ballast/v1\ntls: {replication: true, replicationPort: 9089";
    const std::string key =
        "}\nkafka: {config: {listener.name.replication.ssl.keystore.password: x}}";
    const auto without = read_accepted(moved + "}", "").value();
    EXPECT_THAT(to_lines(read(moved + key, "f", &without).error()),
                testing::StartsWith(
                    "f:3:18: kafka.config.listener.name.replication.ssl.keystore.password"));
    const auto ignoring = read_accepted(moved + key, "").value();
    EXPECT_TRUE(read(moved + key, "f", &ignoring));
    EXPECT_FALSE(read(moved + ", sharedListenerSettings: true" + key, "f", &ignoring));
}

TEST(ListenerKeys, LeaveTheControllersLoginToBallast) {
    for (const std::string name : {"controller", "controller2"}) {
        EXPECT_THAT(verdict_on_listener_key(name + ".sasl.enabled.mechanisms"),
                    testing::StartsWith("refused: "));
    }
}

}  // namespace
}  // namespace ballast::document
