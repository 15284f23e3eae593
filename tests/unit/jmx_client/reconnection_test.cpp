// What a real JVM does too seldom for a test: it forgets a session, wants TLS, falls silent.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>
#include <string>

#include "agent/jmx/jmx_client.hpp"
#include "tests/unit/jmx_client/java_bytes.hpp"
#include "tests/unit/jmx_client/scripted_jvm.hpp"

namespace ballast::agent::jmx {
namespace {

namespace net = boost::asio;
using namespace std::chrono_literals;
using namespace std::string_literals;
using test::kObject;
using test::run;
using test::ScriptedJvm;
using ::testing::HasSubstr;
using ::testing::SizeIs;

std::string empty_set() {
    return test::answer("\x73" + test::class_desc("java.util.Collections$EmptySet", 2));
}

std::string forgotten() {
    return test::answer(test::thrown("java.rmi.NoSuchObjectException", "no such object in table"),
                        true);
}

std::string empty_list() {
    return test::answer("\x73" + test::class_desc("java.util.ArrayList", 3) +
                        test::block(test::big_endian(0, 4)) + "\x78");
}

class Reconnection : public ::testing::Test {
  protected:
    net::io_context io_;
    ScriptedJvm jvm_{io_};
    JmxClient client_{io_.get_executor(), JmxPort{.port = jvm_.port()}};
};

TEST_F(Reconnection, AForgottenSessionIsOpenedAnew) {
    jvm_.play({{jvm_.stub(), jvm_.stub(), empty_set(), forgotten()},
               {jvm_.stub(), jvm_.stub(), empty_set(), ""}});
    ASSERT_TRUE(run(io_, client_.query_names("", 2s)));
    const auto again = run(io_, client_.query_names("", 2s));
    EXPECT_TRUE(again) << again.error().message;
    EXPECT_EQ(jvm_.accepted(), 2U);
}

TEST_F(Reconnection, AClosedConnectionKeepsItsSession) {
    jvm_.play({{jvm_.stub(), jvm_.stub(), empty_set()}, {empty_set(), ""}});
    ASSERT_TRUE(run(io_, client_.query_names("", 2s)));
    const auto again = run(io_, client_.query_names("", 2s));
    EXPECT_TRUE(again) << again.error().message;
    EXPECT_EQ(jvm_.accepted(), 2U);
}

TEST_F(Reconnection, EndsWhenTheJvmAlwaysCloses) {
    // It reads the call and closes without a word.
    jvm_.play({{jvm_.stub(), jvm_.stub()}, {}, {}, {}, {}, {}, {}});
    const auto names = run(io_, client_.query_names("", 2s));
    ASSERT_FALSE(names);
    EXPECT_EQ(names.error().kind, ErrorKind::unreachable);
    EXPECT_LE(jvm_.accepted(), 4U);
}

TEST_F(Reconnection, GivesWhatCameBeforeTheDeadline) {
    jvm_.play({{jvm_.stub(), jvm_.stub(), empty_list(), ""}});
    const BeanRequest request{parse_object_name("a:b=c").value(), {"Count"}};
    const auto readings = run(io_, client_.read({request, request}, 200ms));
    ASSERT_TRUE(readings) << readings.error().message;
    ASSERT_THAT(*readings, SizeIs(2));
    EXPECT_FALSE(readings->at(0).error);
    ASSERT_TRUE(readings->at(1).error);
    EXPECT_EQ(readings->at(1).error->kind, ErrorKind::timed_out);
}

TEST_F(Reconnection, TlsIsRefusedInWords) {
    const auto external = test::block(test::utf("UnicastRef2") + '\1' + test::utf("h") +
                                      test::big_endian(jvm_.port(), 4)) +
                          "\x73" + test::class_desc("javax.rmi.ssl.SslRMIClientSocketFactory", 2) +
                          test::block(kObject + '\1');
    jvm_.play({{test::answer(test::stub(external)), ""}});
    const auto connected = run(io_, client_.connect(2s));
    ASSERT_FALSE(connected);
    EXPECT_EQ(connected.error().code, "TLS_REQUIRED");
    EXPECT_THAT(connected.error().message, HasSubstr("process ID"));
}

}  // namespace
}  // namespace ballast::agent::jmx
