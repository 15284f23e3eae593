#include "agent/facts/deregistration.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "common/base/process_identity.hpp"
#include "tests/unit/zookeeper/fake_zookeeper.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using namespace std::chrono_literals;
using ::testing::ElementsAre;

constexpr std::string_view kProperties =
    "advertised.listeners=CLIENTS://127.10.2.2:9092,AGENT://demo-kafka-1.agent.ballast:9091\n";
constexpr std::uint64_t kSession = 0x1000130732200ab;

std::string registration(const std::string& address) {
    return fmt::format(R"({{"endpoints":["CLIENTS://{}:9092",)"
                       R"("AGENT://demo-kafka-1.agent.ballast:9091"],"version":5}})",
                       address);
}

class DeregistrationTest : public ::testing::Test {
  protected:
    // The port is always 2181, so the address is this process's alone.
    std::string address_ = fmt::format("127.251.{}.{}", getpid() / 250 % 250, 1 + getpid() % 250);
    net::io_context loop_;
    test::FakeZooKeeper server_{loop_, {net::ip::make_address(address_), 2181}};

    Result<bool> deregister_after(std::chrono::milliseconds dead_for) {
        NodeIdentity identity;
        identity.id = 1;
        identity.zookeepers.push_back({.id = 1, .address = address_});
        const auto ended = SystemClock().steady() - dead_for;
        return test::run(loop_, deregister(dead_broker(identity, kProperties, ended))).value();
    }
};

TEST_F(DeregistrationTest, WhatADeadBrokerHeldIsGivenBack) {
    server_.put("/brokers/ids/1", registration("127.10.2.2"), kSession);
    server_.put("/brokers/ids/2", registration("127.10.2.3"), kSession + 1);
    server_.put("/controller", R"({"version":2,"brokerid":1})", kSession);
    EXPECT_TRUE(deregister_after(0s).value());
    EXPECT_FALSE(server_.has("/brokers/ids/1"));
    EXPECT_FALSE(server_.has("/controller"));
    EXPECT_TRUE(server_.has("/brokers/ids/2"));
    EXPECT_THAT(server_.asked,
                ElementsAre("sync /", "get /brokers/ids/1", "get /brokers/ids/1",
                            "set /brokers/ids/1 0", "remove /brokers/ids/1 1", "get /controller",
                            "set /controller 0", "remove /controller 1", "close"))
        << "a new controller has to find it gone";
}

TEST_F(DeregistrationTest, WhatOthersHoldStays) {
    server_.put("/controller", "{}", kSession + 1);
    EXPECT_FALSE(deregister_after(0s).value()) << "it ended in order";
    server_.put("/brokers/ids/1", registration("10.9.8.7"), kSession + 2);
    EXPECT_FALSE(deregister_after(0s).value()) << "another machine's broker has this id";
    EXPECT_TRUE(server_.has("/brokers/ids/1"));
    server_.put("/brokers/ids/1", registration("127.10.2.2"), kSession);
    EXPECT_TRUE(deregister_after(0s).value());
    EXPECT_TRUE(server_.has("/controller"));
}

TEST_F(DeregistrationTest, OnceItsSessionMayHaveEndedNothingIsRemoved) {
    server_.put("/brokers/ids/1", registration("127.10.2.2"), kSession);
    EXPECT_EQ(deregister_after(9s).error().kind, ErrorKind::timed_out);
    EXPECT_TRUE(server_.has("/brokers/ids/1"));
}

TEST_F(DeregistrationTest, AServerThatDoesNotAnswerIsAskedAgain) {
    server_.put("/brokers/ids/1", registration("127.10.2.2"), kSession);
    server_.faults.refuses_sessions = true;
    net::steady_timer heals(loop_, 500ms);
    heals.async_wait(
        [this](boost::system::error_code) { server_.faults.refuses_sessions = false; });
    EXPECT_TRUE(deregister_after(0s).value());
    EXPECT_GT(server_.sessions, 1);
    EXPECT_FALSE(server_.has("/brokers/ids/1"));
}

TEST_F(DeregistrationTest, ARefusalIsFinal) {
    server_.put("/brokers/ids/1", registration("127.10.2.2"), kSession);
    server_.faults.error = -102;
    EXPECT_EQ(deregister_after(0s).error().code, "NO_AUTH");
    EXPECT_EQ(server_.sessions, 1);
}

TEST(DeadBroker, IsOneWhoseProcessIsSeenToBeGone) {
    const auto self = identify_process(getpid()).value();
    const auto name = [](pid_t pid, std::uint64_t ticks, const std::string& boot) {
        return fmt::format("{}:{}:{}", pid, ticks, boot);
    };
    EXPECT_FALSE(has_ended_here(name(self.pid, self.start_ticks, boot_id())));
    EXPECT_TRUE(has_ended_here(name(self.pid, self.start_ticks - 1, boot_id()))) << "a pid again";
    EXPECT_TRUE(has_ended_here(name(INT32_MAX, 1, boot_id())));
    for (const auto& unknown : {name(INT32_MAX, 1, "another-boot"), name(INT32_MAX, 1, ""),
                                std::string(), std::string("a:b:") + boot_id()}) {
        EXPECT_FALSE(has_ended_here(unknown)) << unknown;
    }
}

TEST(DeadBroker, IsWhatItsPropertiesSay) {
    const auto broker = dead_broker({},
                                    "zookeeper.session.timeout.ms = 6000 \n"
                                    "advertised.listeners=CLIENTS://b:9092, AGENT://a:9091\n",
                                    SteadyTime(5s));
    EXPECT_THAT(broker.endpoints, ElementsAre("AGENT://a:9091", "CLIENTS://b:9092"));
    EXPECT_EQ(broker.session_timeout, 6s);
    EXPECT_EQ(broker.ended, SteadyTime(5s));
    EXPECT_EQ(dead_broker({}, kProperties, {}).session_timeout, 18s);
}

}  // namespace
}  // namespace ballast::agent
