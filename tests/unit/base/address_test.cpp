#include "common/net/address.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/json.h>

#include "common/base/json.hpp"

namespace ballast {
namespace {

using ::testing::HasSubstr;

struct Row {
    const char* address;
    const char* with_port;
    const char* listens;
    const char* own;
    const char* loopback;
};

TEST(Address, TellsWhereANodeListensAndIsFound) {
    const Row rows[] = {
        {"127.10.2.1", "127.10.2.1:9092", "127.10.2.1", "127.10.2.1", "127.10.2.1"},
        {"10.0.0.7", "10.0.0.7:9092", "10.0.0.7", "10.0.0.7", "127.0.0.1"},
        {"::1", "[::1]:9092", "::1", "::1", "127.0.0.1"},
        {"fe80::1%eth0", "[fe80::1%eth0]:9092", "fe80::1%eth0", "fe80::1%eth0", "127.0.0.1"},
        {"localhost", "localhost:9092", "0.0.0.0", "127.0.0.1", "127.0.0.1"},
        {"kafka-0.kafka.default.svc.cluster.local.",
         "kafka-0.kafka.default.svc.cluster.local.:9092", "0.0.0.0", "127.0.0.1", "127.0.0.1"},
        {"demo_kafka_1", "demo_kafka_1:9092", "0.0.0.0", "127.0.0.1", "127.0.0.1"},
        {"127.example", "127.example:9092", "0.0.0.0", "127.0.0.1", "127.0.0.1"},
    };
    for (const auto& row : rows) {
        EXPECT_TRUE(check_address(row.address)) << row.address;
        EXPECT_EQ(with_port(row.address, 9092), row.with_port);
        EXPECT_EQ(listen_address(row.address), row.listens);
        EXPECT_EQ(own_address(row.address), row.own);
        EXPECT_EQ(loopback_of(row.address), row.loopback);
    }
}

TEST(Address, WhatIsNoneIsSaidWithWhatWouldBe) {
    const std::string cases[] = {"",
                                 "10.0.0.256",
                                 "10.0.0",
                                 "kafka-0:9092",
                                 "a b",
                                 "a..b",
                                 ".",
                                 "http://kafka-0",
                                 "kafka-0,",
                                 "-a.example",
                                 "10.0.0.7/24",
                                 "[::1]",
                                 "k\xc3\xa4se",
                                 "a.b.12345",
                                 "1:2:3:4:5:6:7",
                                 std::string(64, 'a')};
    for (const auto& address : cases) {
        const auto checked = check_address(address);
        ASSERT_FALSE(checked) << address;
        EXPECT_EQ(checked.error().kind, ErrorKind::invalid);
        EXPECT_THAT(checked.error().message, HasSubstr("'" + address + "' is neither an IP"));
    }
    std::string long_name = "a";
    while (long_name.size() < 254) {
        long_name += ".a";
    }
    EXPECT_FALSE(check_address(long_name));
    EXPECT_TRUE(check_address(long_name.substr(0, 253)));
}

TEST(Address, OfAnObjectIsChecked) {
    const auto good = *parse_json(R"({"address":"kafka-0.example"})");
    EXPECT_EQ(address_in(JsonView(good)), "kafka-0.example");
    const auto bad = *parse_json(R"({"address":"kafka-0:9092"})");
    EXPECT_THAT(address_in(JsonView(bad)).error().message, HasSubstr("address: 'kafka-0:9092'"));
    const auto none = *parse_json("{}");
    EXPECT_THAT(address_in(JsonView(none)).error().message,
                HasSubstr("/address: expected a string"));
}

TEST(Address, OnlyTheMachinesOwnIsLoopback) {
    for (const auto* address : {"127.0.0.1", "127.10.2.1", "::1"}) {
        EXPECT_TRUE(is_loopback(address)) << address;
    }
    for (const auto* address : {"10.0.0.7", "::2", "localhost", "127.example", ""}) {
        EXPECT_FALSE(is_loopback(address)) << address;
    }
}

TEST(Address, CertificatesNameNoRoot) {
    EXPECT_EQ(certificate_name("kafka-0.example."), "kafka-0.example");
    EXPECT_EQ(certificate_name("10.0.0.7"), "10.0.0.7");
}

}  // namespace
}  // namespace ballast
