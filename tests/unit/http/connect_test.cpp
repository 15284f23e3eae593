// Names that are looked up at each connection, by a hosts file and a name server of this test.
#include "common/net/connect.hpp"

#include <gmock/gmock.h>
#include <sched.h>
#include <sys/mount.h>

#include <boost/asio/ip/udp.hpp>
#include <fstream>

#include "common/net/look_up.hpp"
#include "tests/unit/http/io_fixture.hpp"

namespace ballast::test {
namespace {

namespace net = boost::asio;
using net::ip::tcp;
using std::chrono::milliseconds;
using ::testing::HasSubstr;
using Outcome = Result<boost::system::error_code>;

class Connect : public IoFixture {
  protected:
    tcp::socket socket_{context_};

    tcp::acceptor listen(const char* address, std::uint16_t port = 0) {
        return {context_, {net::ip::make_address(address), port}};
    }
    Outcome connect(const std::string& address, std::uint16_t port, milliseconds limit = kLong) {
        return run(connect_to(socket_, address, port, limit));
    }
};

TEST_F(Connect, ToAnAddressOrTheNameOfThisMachine) {
    auto server = listen("127.0.0.1");
    const auto port = server.local_endpoint().port();
    for (const auto* address : {"127.0.0.1", "localhost"}) {
        const auto connected = connect(address, port);
        ASSERT_TRUE(connected) << connected.error().message;
        EXPECT_FALSE(*connected) << connected->message();
        EXPECT_EQ(socket_.remote_endpoint(), server.local_endpoint());
    }
    server.close();
    EXPECT_EQ(connect("127.0.0.1", port), net::error::connection_refused);
    EXPECT_EQ(connect("localhost", port), net::error::connection_refused);
}

TEST_F(Connect, WhatIsNoAddressIsNotLookedUp) {
    const auto bad = connect("127.0.0.256", 1);
    EXPECT_EQ(bad.error().kind, ErrorKind::invalid);
    EXPECT_THAT(bad.error().message, HasSubstr("127.0.0.256"));
}

// This process alone sees them; needs root.
class ConnectByName : public Connect {
  protected:
    void SetUp() override {
        std::string name = ::testing::TempDir() + "ballast-names-XXXXXX";
        folder_ = ::mkdtemp(name.data());
        put("hosts", "");
        put("resolv.conf", "nameserver 127.78.0.53\noptions timeout:2 attempts:1\n");
        if (::unshare(CLONE_NEWNS) != 0 ||
            ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 || !bind("hosts") ||
            !bind("resolv.conf")) {
            GTEST_SKIP() << "mounts need root and a kernel that lets it";
        }
    }
    void TearDown() override {
        ::umount2("/etc/hosts", MNT_DETACH);
        ::umount2("/etc/resolv.conf", MNT_DETACH);
        std::filesystem::remove_all(folder_);
    }

    void hosts(const std::string& lines) const { put("hosts", lines); }

  private:
    std::filesystem::path folder_;

    void put(const char* file, const std::string& text) const {
        std::ofstream(folder_ / file) << text;
    }
    bool bind(const std::string& file) const {
        return ::mount((folder_ / file).c_str(), ("/etc/" + file).c_str(), nullptr, MS_BIND,
                       nullptr) == 0;
    }
};

TEST_F(ConnectByName, FindsANodeThatMoved) {
    auto before = listen("127.78.0.1");
    const auto port = before.local_endpoint().port();
    hosts("127.78.0.1 node.test\n");
    EXPECT_EQ(connect("node.test", port), boost::system::error_code());
    before.close();
    auto after = listen("127.78.0.2", port);
    EXPECT_EQ(connect("node.test", port), net::error::connection_refused);
    hosts("127.78.0.2 node.test\n");
    EXPECT_EQ(connect("node.test", port), boost::system::error_code());
    EXPECT_EQ(socket_.remote_endpoint(), after.local_endpoint());
}

TEST_F(ConnectByName, TriesEachAddress) {
    auto server = listen("127.78.0.3");
    const auto port = server.local_endpoint().port();
    hosts("127.78.0.1 node.test\n127.78.0.2 node.test\n127.78.0.3 node.test\n");
    EXPECT_EQ(run(look_up("node.test", kLong))->size(), 3U);
    EXPECT_EQ(connect("node.test", port), boost::system::error_code());
    EXPECT_EQ(socket_.remote_endpoint(), server.local_endpoint());
    server.close();
    EXPECT_EQ(connect("node.test", port), net::error::connection_refused);
}

TEST_F(ConnectByName, ANameWithoutAnAddressIsNamed) {
    const auto unknown = connect("nobody.test", 1);
    ASSERT_FALSE(unknown);
    EXPECT_EQ(unknown.error().kind, ErrorKind::unreachable);
    EXPECT_EQ(unknown.error().code, "UNKNOWN_HOST");
    EXPECT_THAT(unknown.error().message, HasSubstr("cannot resolve 'nobody.test'"));
    const auto asked = run(http::request({"nobody.test", 7443}, nullptr, {.target = "/"}, kLong));
    EXPECT_EQ(asked.error().code, "UNKNOWN_HOST");
}

// getaddrinfo waits for it, and nothing can break that off.
TEST_F(ConnectByName, ASilentNameServerHoldsUpNobody) {
    const net::ip::udp::socket silent(context_, {net::ip::make_address("127.78.0.53"), 53});
    const SystemClock clock;
    const auto began = clock.steady();
    {
        net::io_context other{1};
        net::co_spawn(other, look_up("slow.test", kLong), [](const std::exception_ptr&, auto) {
            ADD_FAILURE() << "nobody answers within this time";
        });
        other.run_for(milliseconds{50});
    }
    const auto answer = connect("slow.test", 1, milliseconds{200});
    EXPECT_LT(clock.steady() - began, milliseconds{1500});
    ASSERT_FALSE(answer);
    EXPECT_EQ(answer.error().code, "UNKNOWN_HOST");
    EXPECT_THAT(answer.error().message, HasSubstr("'slow.test' within 150 ms"));
    hosts("127.78.0.1 quick.test\n");
    EXPECT_TRUE(run(look_up("quick.test", milliseconds{1000})));
    EXPECT_LT(clock.steady() - began, milliseconds{1900}) << "it waited for the other name";
}

}  // namespace
}  // namespace ballast::test
