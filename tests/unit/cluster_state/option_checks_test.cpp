#include "coordinator/platform/local/option_checks.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

#define JMX "-Dcom.sun.management.jmxremote"

std::vector<NodeOptions> cluster(int brokers, const Variables& variables,
                                 const document::Document& document = {}) {
    std::vector<NodeOptions> nodes;
    const auto add = [&](Role role, int id, const std::string& address) {
        NodeIdentity node;
        node.name = fmt::format("{}-{}", to_string(role), id);
        node.role = role;
        node.id = id;
        node.address = address;
        nodes.push_back(options_of(node, merge_variables(role, variables, {}), document));
    };
    add(Role::zookeeper, 1, "127.10.1.1");
    for (int id = 0; id < brokers; ++id) {
        add(Role::kafka, id, fmt::format("127.10.2.{}", id + 1));
    }
    return nodes;
}

TEST(OptionPorts, OneForSeveralJvmsIsRefused) {
    struct Case {
        int brokers;
        Variables variables;
        const char* problem;  // null: none
    };
    const Case cases[] = {
        {1, {{"KAFKA_JMX_OPTS", JMX ".port=19999"}}, nullptr},
        {2,
         {{"KAFKA_JMX_OPTS", JMX ".port=19999"}},
         "KAFKA_JMX_OPTS: port 19999 (JMX) is requested"},
        {2,
         {{"KAFKA_JMX_OPTS", JMX ".port=19999 " JMX ".host=127.0.0.1"}},
         "kafka-0 and by kafka-1"},
        {3, {{"JMX_PORT", "9999"}}, nullptr},
        {3, {{"JMX_PORT", "9999"}, {"KAFKA_JMX_OPTS", JMX ".ssl=false"}}, nullptr},
        {1,
         {{"JMX_PORT", "9092"}},
         "JMX_PORT: port 9092 (JMX) is requested by kafka-0 and by kafka-0"},
        {2, {{"KAFKA_OPTS", "-agentlib:jdwp=server=y,address=5005"}}, "port 5005 (the debugger)"},
        {2, {{"KAFKA_OPTS", "-agentlib:jdwp=server=y"}}, nullptr},
        {2, {{"KAFKA_OPTS", "-javaagent:/jmx_prometheus.jar=7071:/x"}}, "port 7071"},
        {1, {{"KAFKA_OPTS", "-javaagent:/jmx_prometheus.jar=9404:/x"}}, "kafka-0 (metrics)"},
        {1, {{"JAVA_TOOL_OPTIONS", "-Xrunjdwp:server=y,address=5005"}}, "JAVA_TOOL_OPTIONS"},
        {2, {{"KAFKA_OPTS", "-Da='"}}, nullptr},  // the agent says what is wrong
    };
    for (const auto& [brokers, variables, problem] : cases) {
        const auto findings = judge_option_ports(cluster(brokers, variables), {});
        const auto& text = variables.begin()->second;
        if (problem == nullptr) {
            EXPECT_THAT(findings, IsEmpty()) << text;
        } else {
            ASSERT_EQ(findings.size(), 1U) << text;
            EXPECT_TRUE(findings[0].fatal);
            EXPECT_THAT(findings[0].message, HasSubstr(problem));
        }
    }
}

TEST(OptionPorts, ListenersOfBrokersOnOneMachineNeedRoom) {
    const auto problems = [](int first, int second) {
        document::Document document;
        document.kafka.listeners = {{"external", first, "name", "a:1+{id}"},
                                    {"second", second, "name", "b:1+{id}"}};
        return judge_option_ports(cluster(3, {}, document), {});
    };
    EXPECT_THAT(problems(9094, 9097), IsEmpty());
    EXPECT_THAT(
        problems(9094, 9096),
        Contains(::testing::Field(
            &Finding::message,
            AllOf(
                HasSubstr(
                    "kafka.listeners: port 9096 (external) is requested by kafka-2 and by kafka-0"),
                HasSubstr("leave enough room")))));
    EXPECT_THAT(problems(9099, 9402),
                ElementsAre(::testing::Field(&Finding::message, HasSubstr("(metrics)"))));
}

TEST(OptionPorts, WhatWasAcceptedBeforeOnlyWarns) {
    document::Document document;
    document.kafka.jvm.options = {JMX ".port=19999"};
    const auto nodes = cluster(2, {}, document);
    EXPECT_THAT(judge_option_ports(nodes, nodes),
                ElementsAre(AllOf(::testing::Field(&Finding::fatal, false),
                                  ::testing::Field(&Finding::message,
                                                   HasSubstr("kafka.jvm.options: port 19999")))));
    EXPECT_TRUE(judge_option_ports(nodes, cluster(2, {}))[0].fatal);
    EXPECT_FALSE(judge_option_ports(cluster(3, {}, document), nodes)[0].fatal) << "one more";
}

TEST(OptionWarnings, TellWhatIsOpenAndWhatIsHidden) {
    EXPECT_THAT(judge_open_and_blind(cluster(3, {{"KAFKA_OPTS", "-ea"}})), IsEmpty());
    const auto findings =
        judge_open_and_blind(cluster(3, {{"JMX_PORT", "9999"},
                                         {"KAFKA_LOG4J_OPTS", "-Dlog4j.configuration=file:/x"},
                                         {"KAFKA_OPTS", "-XX:+PerfDisableSharedMem"}}));
    ASSERT_EQ(findings.size(), 3U) << "each once, whatever the number of nodes";
    EXPECT_THAT(findings[0].message, AllOf(HasSubstr("JMX_PORT=9999"), HasSubstr("JMX_PORT= ")));
    EXPECT_THAT(findings[1].message,
                AllOf(HasSubstr("KAFKA_LOG4J_OPTS"), HasSubstr("ballast logs")));
    EXPECT_THAT(findings[2].message, AllOf(HasSubstr("KAFKA_OPTS"), HasSubstr("ballast jmx")));
    for (const auto& finding : findings) {
        EXPECT_FALSE(finding.fatal) << finding.message;
    }
}

}  // namespace
}  // namespace ballast
