#include <gtest/gtest.h>

#include <vector>

#include "coordinator/plan/changes/security_change.hpp"

namespace ballast::test::listener_security {
namespace {

using Listeners = std::vector<document::Listener>;

document::Listener listener_of(const char* name, int port, bool tls, const char* authentication,
                               const char* type = "internal") {
    return {.name = name,
            .port = port,
            .type = type,
            .advertised = {},
            .tls = tls,
            .authentication = authentication};
}

bool is_weaker(Listeners before, Listeners after) {
    document::Document from;
    document::Document to;
    from.kafka.listeners = std::move(before);
    to.kafka.listeners = std::move(after);
    return coordinator::is_less_secure("kafka.listeners", from, to);
}

TEST(WeakerListeners, AreFoundUnderAnyName) {
    const auto secure = listener_of("a", 9100, true, "mtls");
    const auto open = listener_of("b", 9101, false, "");
    EXPECT_TRUE(is_weaker({secure}, {secure, open}));
    EXPECT_TRUE(is_weaker({secure}, {secure, listener_of("b", 9101, true, "")}));
    EXPECT_TRUE(is_weaker({secure}, {secure, listener_of("b", 9101, false, "scram-sha-512")}));
    EXPECT_TRUE(is_weaker({secure}, {listener_of("renamed", 9100, false, "")}));
    EXPECT_TRUE(is_weaker({secure}, {open})) << "renamed and moved";
    EXPECT_TRUE(is_weaker({secure, open}, {listener_of("b", 9100, false, "")})) << "takes its port";
    EXPECT_TRUE(is_weaker({secure, open}, {secure, listener_of("b", 9101, false, "", "nodeport")}));
}

TEST(WeakerListeners, AreNotThoseThatAdmitNobodyNew) {
    const auto secure = listener_of("a", 9100, true, "mtls");
    const auto open = listener_of("b", 9101, false, "");
    EXPECT_FALSE(is_weaker({}, {open}));
    EXPECT_FALSE(is_weaker({}, {secure, open}));
    EXPECT_FALSE(is_weaker({secure}, {secure, listener_of("c", 9102, true, "scram-sha-512")}));
    EXPECT_FALSE(is_weaker({secure, open}, {secure, listener_of("renamed", 9101, false, "")}));
    EXPECT_FALSE(is_weaker({secure, open}, {open}));
}

}  // namespace
}  // namespace ballast::test::listener_security
