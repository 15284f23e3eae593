#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/text.hpp"
#include "coordinator/cli/topics/kafka_tools.hpp"

namespace ballast::cli {
namespace {

TEST(ToolArguments, ClassesFollowTheVersion) {
    const auto class_of = [](const char* name, const char* version) {
        const auto tool = tool_in_version(**find_tool(name), version);
        return tool ? std::string(tool->main_class) : tool.error().message;
    };
    EXPECT_EQ(class_of("configs", "4.3.2"), "kafka.admin.ConfigCommand");
    EXPECT_EQ(class_of("configs", "4.4.0"), "org.apache.kafka.tools.ConfigCommand");
    EXPECT_EQ(class_of("configs", "4.10.0"), "org.apache.kafka.tools.ConfigCommand");
    EXPECT_EQ(class_of("console-consumer", "3.7.2"), "kafka.tools.ConsoleConsumer");
    EXPECT_THAT(class_of("share-groups", "3.9.2"), testing::HasSubstr("needs Kafka 4.0"));
}

TEST(ToolArguments, TheUsersOwnSettingsFileIsPassedOnOnce) {
    struct Row {
        const char* tool;
        const char* version;
        const char* typed;
        const char* meant;
    };
    const Row rows[]{
        {"topics", "3.9.2", "--list --command-config f",
         "--bootstrap-server b:1 --command-config f --list"},
        {"topics", "4.4.0", "--command-config=f --bootstrap-server c:1",
         "--command-config f --bootstrap-server c:1"},
        {"console-producer", "3.9.2", "--producer.config f --topic t",
         "--bootstrap-server b:1 --producer.config f --topic t"},
        {"console-consumer", "4.1.2", "--command-config f",
         "--bootstrap-server b:1 --consumer.config f"},
        {"console-consumer", "4.2.2", "--consumer.config f",
         "--bootstrap-server b:1 --command-config f"},
        {"cluster", "3.9.2", "cluster-id -c f", "cluster-id --config f --bootstrap-server b:1"},
        {"topics", "3.9.2", "--config a=b", "--bootstrap-server b:1 --config a=b"},
        {"producer-perf-test", "3.9.2", "--producer.config f",
         "--producer.config f --producer-props bootstrap.servers=b:1"},
        {"producer-perf-test", "4.4.0", "--command-property acks=1",
         "--bootstrap-server b:1 --command-property acks=1"},
        {"e2e-latency", "3.9.2", "t 1 all 8 f", "b:1 t 1 all 8 f"},
        {"e2e-latency", "4.4.0", "--topic t --command-config f",
         "--bootstrap-server b:1 --command-config f --topic t"}};
    for (const auto& row : rows) {
        const auto tool = tool_in_version(**find_tool(row.tool), row.version).value();
        const auto words = split(row.typed, ' ');
        std::vector<std::string> arguments(words.begin(), words.end());
        const auto own = take_own_connection(tool, arguments);
        EXPECT_EQ(join(with_bootstrap(tool, arguments, "b:1", own.settings_file), " "), row.meant);
    }
}

TEST(ToolArguments, PropertiesCanNameTheAddressAndTheProtocol) {
    std::vector<std::string> arguments{"--consumer-property", "bootstrap.servers=c:1",
                                       "--consumer-property=security.protocol=SSL"};
    const auto own = take_own_connection(**find_tool("console-consumer"), arguments);
    EXPECT_EQ(own.bootstrap, "c:1");
    EXPECT_TRUE(own.has_security);
    EXPECT_FALSE(own.has_address);
}

}  // namespace
}  // namespace ballast::cli
