#include "agent/health/registration.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <vector>

#include "tests/unit/zookeeper/fake_zookeeper.hpp"

namespace ballast::agent {
namespace {

using ::testing::HasSubstr;

ProbeTarget registered_broker() {
    ProbeTarget target{.role = Role::kafka, .id = 2};
    target.node.zookeepers = {{1, "127.10.1.1"}};
    return target;
}
Readiness is_registered_and_serves() {
    return {.serving = true, .registered = true, .code = {}, .reason = "is_registered_and_serves"};
}

enum class Look : std::uint8_t { there, gone, silent };

Result<bool> found(Look look) {
    return look == Look::silent
               ? Result<bool>(fail(ErrorKind::unreachable, "no session with ZooKeeper"))
               : Result<bool>(look == Look::there);
}

TEST(Registration, OnlyZooKeepersAnswerChangesWhetherABrokerIsReady) {
    using enum Look;
    struct Case {
        std::vector<Look> looks;
        bool ready;
    };
    const Case cases[] = {
        {{}, true},
        {{there}, true},
        {{gone}, false},
        {{gone, there}, true},
        {{silent}, true},
        {{there, silent, silent}, true},
        {{gone, silent}, false},
        {{silent, gone}, false},
        {{gone, silent, there}, true},
    };
    for (const auto& [looks, ready] : cases) {
        Registration registration(registered_broker());
        for (const auto look : looks) {
            registration.on_look(found(look));
        }
        const auto judged = registration.judge(is_registered_and_serves());
        EXPECT_EQ(judged.serving, ready) << looks.size();
        EXPECT_EQ(judged.code, ready ? "" : "REGISTRATION_LOST") << looks.size();
        EXPECT_THAT(judged.reason, HasSubstr(ready ? "is_registered_and_serves"
                                                   : "broker 2 is no longer registered"));
        EXPECT_TRUE(registration.wants_look(is_registered_and_serves())) << "it may come back";
    }
}

TEST(Registration, OfABrokerThatDoesNotServeSaysNothingNew) {
    Registration registration(registered_broker());
    registration.on_look(false);
    const Readiness silent{.serving = false, .registered = false, .code = "NO_ANSWER"};
    EXPECT_EQ(registration.judge(silent), silent);
    EXPECT_FALSE(registration.wants_look(silent));
}

TEST(Registration, IsNotAskedForOfAZooKeeperServerNorWithoutAnEnsemble) {
    auto server = registered_broker();
    server.role = Role::zookeeper;
    for (const auto& target : {server, ProbeTarget{}}) {
        EXPECT_FALSE(Registration(target).wants_look(is_registered_and_serves()));
    }
}

TEST(RegistrationLook, KeepsItsSessionAndOpensAnotherWhereThatFails) {
    boost::asio::io_context loop;
    // Of this process alone: the port is always the same.
    const auto address = fmt::format("127.6.{}.{}", getpid() / 250 % 250, 1 + getpid() % 250);
    test::FakeZooKeeper zookeeper(loop, {boost::asio::ip::make_address(address), 2181});
    NodeIdentity node{.id = 2, .zookeepers = {{1, address}}};
    const auto ask = make_registration_look();
    const auto look = [&] { return *test::run(loop, ask(node, std::chrono::seconds{5})); };
    zookeeper.put("/brokers/ids/2", "{}");
    EXPECT_EQ(look(), true);
    zookeeper.remove("/brokers/ids/2");
    EXPECT_EQ(look(), false);
    EXPECT_EQ(zookeeper.sessions, 1);
    zookeeper.faults.instead = "no frame";
    EXPECT_FALSE(look().has_value());
    zookeeper.faults.instead.clear();
    EXPECT_EQ(look(), false);
    EXPECT_EQ(zookeeper.sessions, 3);
}

}  // namespace
}  // namespace ballast::agent
