#include "agent/symptoms/connections.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace ballast::agent {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

ConnectionLimits limits_with(std::map<std::string, std::string> settings) {
    settings["listeners"] =
        "CLIENTS://127.10.2.1:9092, OUTSIDE://:9094,CONTROLLER://127.10.2.1:9088,V6://[::1]:9095";
    return read_connection_limits(settings);
}

std::string socket_line(std::string_view local, std::string_view remote, std::string_view state,
                        int inode) {
    return fmt::format("  1: {} {} {} 00000000:00000000 00:00000000 00000000  0  0 {} 1 0\n", local,
                       remote, state, inode);
}

TEST(Connections, CountsOnlyWhatThisBrokerHasAccepted) {
    const std::string mapped = "0000000000000000FFFF0000";
    const auto own = mapped + "01020A7F:2384";
    const auto client = mapped + "0500000A:C000";
    const auto table = "  sl  local_address rem_address   st\n" +
                       socket_line(own, client, "01", 7) +
                       socket_line(own, client, "08", 8) +  // The client has closed it.
                       socket_line(own, client, "01", 0) +  // It waits to be accepted.
                       socket_line(own, client, "0A", 9) +  // This one listens.
                       socket_line(mapped + "02020A7F:2384", client, "01", 10) +  // another broker
                       socket_line(mapped + "01020A7F:2380", client, "01", 11) +  // the controller
                       socket_line("0900000A:2386", "0600000A:C001", "01", 12) +
                       socket_line("00000000000000000000000001000000:2387",
                                   "00000000000000000000000001000000:C002", "01", 13);
    ConnectionCounts counts;
    count_connections(table, limits_with({}), counts);
    EXPECT_EQ(counts, (ConnectionCounts{{"CLIENTS", {{"10.0.0.5", 2}}},
                                        {"OUTSIDE", {{"10.0.0.6", 1}}},
                                        {"V6", {{"::1", 1}}}}));
}

TEST(Connections, KafkasDefaultsAreNoLimit) {
    EXPECT_FALSE(limits_with({{"max.connections", "2147483647"},
                              {"max.connections.per.ip", "2147483647"},
                              {"max.connections.per.ip.overrides", ""}})
                     .has_any());
}

TEST(Connections, TheLimitOfOneAddressIsAWarningOnlyForAMemberOfTheCluster) {
    const ConnectionLimits limits{.listeners = {{.name = "CLIENTS"}, {.name = "REPLICATION2"}},
                                  .per_address = 10};
    const auto found = find_connection_limits(
        limits,
        {{"CLIENTS", {{"10.0.0.5", 10}, {"10.0.0.6", 8}}}, {"REPLICATION2", {{"10.0.0.6", 2}}}});
    ASSERT_EQ(found.size(), 2U);
    EXPECT_EQ(found[0].severity, "info");
    EXPECT_EQ(found[1].severity, "warning");
}

TEST(Connections, EachLimitIsReportedWhenItIsNear) {
    const ConnectionCounts counts{{"CLIENTS", {{"10.0.0.5", 80}, {"10.0.0.6", 10}}},
                                  {"OUTSIDE", {{"10.0.0.6", 10}}}};
    const std::string listener = "listener.name.clients.max.connections";
    const std::string overrides = "max.connections.per.ip.overrides";
    const std::vector<std::pair<std::map<std::string, std::string>, std::string>> cases{
        {{{listener, "101"}}, ""},
        {{{listener, " 100 "}}, "warning CONNECTIONS_NEAR_LIMIT"},
        {{{listener, "90"}}, "critical CONNECTION_LIMIT_REACHED"},
        {{{"max.connections", "100"}}, "critical CONNECTION_LIMIT_REACHED"},
        {{{"max.connections.per.ip", "80"}}, "info CONNECTION_LIMIT_REACHED"},
        {{{"max.connections.per.ip", "80"}, {overrides, "10.0.0.5:500"}}, ""},
        {{{"max.connections.per.ip", "80"}, {overrides, "app.example:500"}}, ""},
        {{{"max.connections.per.ip", "0"}, {overrides, "10.0.0.6:20"}},
         "info CONNECTION_LIMIT_REACHED"},
    };
    for (const auto& [settings, expected] : cases) {
        std::string found;
        for (const auto& symptom : find_connection_limits(limits_with(settings), counts)) {
            found += symptom.severity + " " + symptom.code;
        }
        EXPECT_EQ(found, expected) << ::testing::PrintToString(settings);
    }
    const auto symptom = find_connection_limits(limits_with({{listener, "90"}}), counts).at(0);
    EXPECT_THAT(symptom.reason,
                AllOf(HasSubstr("listener CLIENTS"), HasSubstr("80 are from 10.0.0.5")));
    EXPECT_THAT(symptom.next_step, HasSubstr("kafka.config." + listener + "=180"));
}

}  // namespace
}  // namespace ballast::agent
