#include "common/kafka/broker_registrations.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/kafka/wire.hpp"

namespace ballast::kafka {
namespace {

Writer sizing_response(std::int16_t error) {
    Writer body;
    body.int32(0);
    body.int16(error);
    body.compact_nullable_string(std::nullopt);
    return body;
}

TEST(SizingRegistrations, ListOnlyFencedBrokersAndRefuseTruncatedResponses) {
    auto body = sizing_response(0);
    body.int8(1);
    body.compact_string("cluster");
    body.int32(0);
    body.compact_array(3);
    for (const int id : {0, 3, 7}) {
        body.int32(id);
        body.compact_string("host");
        body.int32(9092);
        body.compact_nullable_string("rack");
        body.boolean(id != 0);
        body.no_tags();
    }
    body.int32(0);
    body.no_tags();
    const auto bytes = body.take();
    EXPECT_THAT(decode_fenced_brokers(bytes).value(), ::testing::ElementsAre(3, 7));
    for (std::size_t size = 0; size < bytes.size(); ++size) {
        EXPECT_FALSE(decode_fenced_brokers(bytes.substr(0, size))) << size;
    }
}

TEST(SizingRegistrations, UnregisteringAnUnknownControllerIsNoError) {
    auto body = sizing_response(136);
    body.no_tags();
    EXPECT_FALSE(decode_unregister_controller(body.take()).value());
}

TEST(SizingRegistrations, UnregisteringAnUnknownBrokerIsNoError) {
    const auto answer = [](std::int16_t error) {
        auto body = sizing_response(error);
        body.no_tags();
        return decode_unregister_broker(body.take());
    };
    EXPECT_EQ(encode_unregister_broker(3), std::string("\0\0\0\3\0", 5));
    EXPECT_TRUE(answer(0).value());
    EXPECT_EQ(error_name(102), "BROKER_ID_NOT_REGISTERED");
    EXPECT_FALSE(answer(102).value());
    EXPECT_EQ(answer(41).error().code, "NOT_CONTROLLER");
}

}  // namespace
}  // namespace ballast::kafka
