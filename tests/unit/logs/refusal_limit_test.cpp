#include "agent/logs/refusal_limit.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <string>

#include "agent/logs/log_parser.hpp"

namespace ballast::agent {
namespace {

LogEntry closed_socket_entry(const std::string& exception) {
    LogParser parser("stdout");
    (void)parser.feed(
        "2027-01-05T18:00:00.000+0000 ERROR kafka.network.Processor - Closing socket for "
        "127.0.0.1:9100-127.0.0.1:4711-0 because of error\n" +
            exception + "\n",
        {});
    return parser.finish({}).at(0);
}

TEST(RefusalLimit, KeepsOneEntryPerMinuteAndNoOtherErrorIsTouched) {
    const std::string type = "org.apache.kafka.common.errors.AuthenticationException: ";
    const auto entry =
        closed_socket_entry(type + "Ballast has revoked these credentials of User:alice");
    ASSERT_TRUE(is_refusal_of_revoked_user(entry));
    EXPECT_FALSE(is_refusal_of_revoked_user(closed_socket_entry(type + "no such user")));

    RefusalLimit limit;
    const SteadyTime start;
    const auto first = limit.shorten(entry, start).value();
    EXPECT_EQ(first.level, LogLevel::info);
    EXPECT_TRUE(first.message.ends_with("User:alice")) << first.message;
    EXPECT_FALSE(is_refusal_of_revoked_user(first));
    EXPECT_FALSE(limit.shorten(entry, start + std::chrono::seconds{59}));
    EXPECT_TRUE(limit.shorten(entry, start + std::chrono::seconds{60})
                    .value()
                    .message.ends_with("(similar entries left out: 1)"));
}

}  // namespace
}  // namespace ballast::agent
