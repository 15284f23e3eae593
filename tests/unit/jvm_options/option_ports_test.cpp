#include "common/jvm_options/option_ports.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/text.hpp"
#include "common/jvm_options/shell_words.hpp"

namespace ballast {
namespace {

std::vector<OptionPort> ports_of(const char* text, const char* jmx_port = "") {
    std::vector<GivenOption> options;
    for (const auto& word : split_words(text).value()) {
        options.push_back({"KAFKA_OPTS", word});
    }
    return option_ports(options, jmx_port, "127.10.2.1");
}

// "ADDRESS:PORT", each.
std::string places(const char* text, const char* jmx_port = "") {
    std::vector<std::string> found;
    for (const auto& port : ports_of(text, jmx_port)) {
        found.push_back(fmt::format("{}:{}", port.address, port.port));
    }
    return join(found, " ");
}

#define JMX "-Dcom.sun.management.jmxremote"

TEST(OptionPorts, AreFoundWhereverTheyStand) {
    const std::pair<const char*, const char*> cases[] = {
        {"-Xmx1g -Dport=5 " JMX " " JMX ".ssl=false", ""},
        {JMX ".port=19999", ":19999"},
        {JMX ".port=19999 " JMX ".host=127.0.0.1", "127.0.0.1:19999"},
        {JMX ".host=localhost " JMX ".port=1 " JMX ".port=2", "127.0.0.1:2"},
        {JMX ".port=1 " JMX ".rmi.port=2", ":1 :2"},
        {JMX ".port=1 " JMX ".rmi.port=1", ":1"},
        {JMX ".port=0", ""},
        {JMX ".rmi.port=2", ""},
        {JMX ".port=x", ""},
        {"-javaagent:/o/jmx_prometheus_javaagent-1.0.1.jar=7071:/r.yml", ":7071"},
        {"-javaagent:/o/jmx_prometheus_javaagent.jar=127.0.0.1:7071:/r.yml", "127.0.0.1:7071"},
        {"-javaagent:/o/jmx_prometheus_javaagent.jar=[::1]:7071:/r.yml", "::1:7071"},
        {"-javaagent:/o/jmx_prometheus_javaagent.jar=0.0.0.0:7071:/r.yml", ":7071"},
        {"-javaagent:/o/jmx_prometheus_javaagent.jar=/only/rules.yml", ""},
        {"-javaagent:/o/jmx_prometheus_javaagent.jar", ""},
        {"-javaagent:/o/jmx_prometheus_javaagent.jar=[::1", ""},
        {"-javaagent:/o/opentelemetry.jar=4317:x", ""},
        {"-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=5005", "127.0.0.1:5005"},
        {"-agentlib:jdwp=transport=dt_socket,server=y,address=*:5005", ":5005"},
        {"-Xrunjdwp:server=y,address=0.0.0.0:5005", ":5005"},
        {"-agentlib:jdwp=transport=dt_socket,server=n,address=ide:5005", ""},
        {"-agentlib:jdwp=transport=dt_socket,server=y", ""},
        {"-agentlib:jdwp=server=y,address=", ""},
    };
    for (const auto& [options, found] : cases) {
        EXPECT_EQ(places(options), found) << options;
    }
}

TEST(OptionPorts, JmxPortIsBoundToTheNodesOwnAddress) {
    EXPECT_EQ(places("", "9999"), "127.10.2.1:9999");
    EXPECT_EQ(ports_of("", "9999")[0].source, "JMX_PORT");
    EXPECT_EQ(places(JMX ".ssl=true", "9999"), "127.10.2.1:9999");
    // The last one wins, each for itself.
    EXPECT_EQ(places(JMX ".port=1 " JMX ".rmi.port=1", "9999"), "127.10.2.1:1");
    EXPECT_EQ(places(JMX ".host=0.0.0.0", "9999"), ":9999");
    for (const char* senseless : {"", " ", "0", "x", "65536"}) {
        EXPECT_EQ(places("", senseless), "") << senseless;
    }
}

}  // namespace
}  // namespace ballast
