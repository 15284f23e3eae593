#include "coordinator/platform/hosts/hosts_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::SizeIs;

std::string problems_of(std::string_view text) {
    const auto machines = read_hosts_file(text, "hosts.yaml");
    return machines ? "" : document::to_lines(machines.error());
}

TEST(HostsFile, SaysWhichMachinesThereAre) {
    const auto machines = read_hosts_file(R"(hosts:
  a: {address: kafka-a.example, rack: r1, nodes: [zookeeper-1, kafka-0]}
  b:
    address: 10.0.0.2
coordinator: b
)",
                                          "hosts.yaml");
    ASSERT_TRUE(machines) << document::to_lines(machines.error());
    ASSERT_THAT(machines->all, SizeIs(2));
    EXPECT_EQ(machines->all[0].address, "kafka-a.example");
    EXPECT_EQ(machines->all[0].rack, "r1");
    EXPECT_THAT(machines->all[0].nodes, ElementsAre("zookeeper-1", "kafka-0"));
    EXPECT_EQ(machines->all[1].address, "10.0.0.2");
    EXPECT_EQ(machines->coordinator, "b");
}

TEST(HostsFile, HasTheCoordinatorOnTheFirstMachineUnlessItSaysOtherwise) {
    EXPECT_EQ(read_hosts_file("hosts: {b: {address: b}, a: {address: a}}", "")->coordinator, "b");
}

TEST(HostsFile, IsToldWhereItIsWrong) {
    struct Case {
        std::string text;
        std::string says;
    };
    const Case cases[] = {
        {"", "hosts.yaml:1:1: hosts: no hosts are defined"},
        {"hosts: [a, b]", "hosts.yaml:1:8: hosts: must be a map"},
        {"host: {}", "hosts.yaml:1:1: host: unknown key"},
        {"hosts:\n  a: {adress: x}", "hosts.yaml:2:7: hosts.a.adress: unknown key"},
        {"hosts:\n  a: {rack: r}", "hosts.yaml:2:3: hosts.a: has no address"},
        {"hosts:\n  A b: {address: x}", "is not a valid host name"},
        {"hosts:\n  operator: {address: x}", "is not a valid host name"},
        {"hosts:\n  a: {address: 127.0.0.1}", "the other hosts cannot connect to 127.0.0.1"},
        {"hosts:\n  a: {address: 'x:9092'}", "hosts.a.address"},
        {"hosts:\n  a: {address: x}\n  b: {address: x}", "x is also the address of a"},
        {"hosts:\n  a: {address: x, nodes: kafka-0}", "must be a non-empty list of nodes"},
        {"hosts:\n  a: {address: x}\ncoordinator: c", "'c' is not defined under hosts"},
        {"hosts: {a: {address: x}", "hosts.yaml:"},
    };
    for (const auto& [text, says] : cases) {
        EXPECT_THAT(problems_of(text), HasSubstr(says)) << text;
    }
}

TEST(HostsFile, GetsAnotherCoordinatorAndStaysAsItWasOtherwise) {
    const std::string hosts = "hosts: # ours\n  a: {address: x}\n  b: {address: y}\n";
    const std::string anchored = "hosts:\n  &main a: {address: &x x}\n  b: {address: y}\n";
    struct Case {
        std::string before;
        std::string after;
    };
    const Case cases[] = {
        {hosts, hosts + "coordinator: b\n"},
        {"hosts: {b: {address: y}}", "hosts: {b: {address: y}}\ncoordinator: b\n"},
        {"coordinator: a  # for now\n" + hosts, "coordinator: b  # for now\n" + hosts},
        {hosts + "coordinator: \"a\"\r\n", hosts + "coordinator: \"b\"\r\n"},
        {hosts + "coordinator:\n", hosts + "coordinator: b\n"},
        {hosts + "coordinator: b", hosts + "coordinator: b"},
        {hosts + "coordinator: ~\n", hosts + "coordinator: b\n"},
        {"coordinator: # a host\n" + hosts, "coordinator: b # a host\n" + hosts},
        {hosts + "coordinator: # a host\n  a\n", hosts + "coordinator: # a host\n  b\n"},
        {hosts + "coordinator: &main a\n", hosts + "coordinator: &main b\n"},
        {anchored + "coordinator: *main\n", anchored + "coordinator: b\n"},
        {anchored + "coordinator: *x # a\n", anchored + "coordinator: b # a\n"},
        {hosts + "---\n", hosts + "coordinator: b\n---\n"},
        {hosts + "... # end\n---", hosts + "coordinator: b\n... # end\n---"},
        {"---\n---\n" + hosts + "...", "---\n---\n" + hosts + "coordinator: b\n..."},
        {"  hosts: {b: {address: y}}\n", "  hosts: {b: {address: y}}\n  coordinator: b\n"},
        {"\xEF\xBB\xBF" + hosts, hosts + "coordinator: b\n"},
        {R"({"hosts": {"b": {"address": "y"}}, "coordinator": "a"})",
         R"({"hosts": {"b": {"address": "y"}}, "coordinator": "b"})"},
    };
    for (const auto& [before, after] : cases) {
        const auto changed = with_coordinator(before, "b");
        ASSERT_TRUE(changed) << before;
        EXPECT_EQ(*changed, after);
        const auto machines = read_hosts_file(*changed, "hosts.yaml");
        ASSERT_TRUE(machines) << *changed;
        EXPECT_EQ(machines->coordinator, "b");
    }
    EXPECT_EQ(with_coordinator("hosts: {", "b").value_or(""), "hosts: {");
}

TEST(HostsFile, RefusesACoordinatorEditThatWouldBeWrong) {
    for (const char* text : {
             "coordinator: &main a\nhosts:\n  *main : {address: x}\n  b: {address: y}\n",
             "coordinator: &main a\nhosts:\n  a: {address: x, rack: *main}\n  b: {address: y}\n",
             "{hosts: {a: {address: x}, b: {address: y}}}\n",
         }) {
        ASSERT_EQ(problems_of(text), "") << text;
        const auto changed = with_coordinator(text, "b");
        ASSERT_FALSE(changed) << *changed;
        EXPECT_EQ(changed.error().kind, ErrorKind::invalid);
        EXPECT_THAT(changed.error().message, HasSubstr("set `coordinator: b`"));
    }
}

}  // namespace
}  // namespace ballast
