#include "common/net/listener.hpp"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace ballast {
namespace {

// Lines as Linux 6 prints them on a little-endian machine; 1F90 is 8080.
constexpr const char* kHead =
    "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout "
    "inode\n";

std::string line(const char* local, const char* state, int uid, int inode) {
    return fmt::format(
        "   0: {} 00000000:0000 {} 00000000:00000000 00:00000000 00000000  {}        0 {} 1 "
        "0000000000000000 100 0 0 10 0\n",
        local, state, uid, inode);
}

const std::string kExact = "01000C7F:1F90";  // 127.12.0.1
const std::string kAny = "00000000:1F90";
const std::string kMapped = "0000000000000000FFFF000001000C7F:1F90";
const std::string kMappedAny = "0000000000000000FFFF000000000000:1F90";
const std::string kAny6 = "00000000000000000000000000000000:1F90";

TEST(ListenerOn, APortIsWhoGetsTheConnection) {
    struct Row {
        const char* what;
        std::string tcp;
        std::string tcp6;
        std::optional<uid_t> uid;
    };
    const Row rows[] = {
        {"nobody", "", "", std::nullopt},
        {"the address itself", line(kExact.c_str(), "0A", 1000, 5), "", 1000},
        {"all addresses", line(kAny.c_str(), "0A", 1001, 5), "", 1001},
        {"IPv6's form of the address, as Java binds", "", line(kMapped.c_str(), "0A", 1001, 5),
         1001},
        {"IPv6's form of all IPv4 addresses", "", line(kMappedAny.c_str(), "0A", 1001, 5), 1001},
        {"all addresses of IPv6", "", line(kAny6.c_str(), "0A", 1001, 5), 1001},
        {"the address before all, whatever comes first",
         line(kAny.c_str(), "0A", 1001, 5) + line(kExact.c_str(), "0A", 1000, 6), "", 1000},
        {"IPv6's form of the address before all", line(kAny.c_str(), "0A", 1001, 5),
         line(kMapped.c_str(), "0A", 1000, 6), 1000},
        {"a connection is no listener, and is root's until it is accepted",
         line(kExact.c_str(), "01", 0, 0), "", std::nullopt},
        {"another port", line("01000C7F:1F91", "0A", 1000, 5), "", std::nullopt},
        {"another address", line("02000C7F:1F90", "0A", 1000, 5), "", std::nullopt},
        {"a line that is cut off", "   0: 01000C7F:1F90 00000000:0000 0A", "", std::nullopt},
    };
    for (const auto& row : rows) {
        const auto found = find_listener(kHead + row.tcp, kHead + row.tcp6, "127.12.0.1", 8080);
        EXPECT_EQ(found ? std::optional(found->uid) : std::nullopt, row.uid) << row.what;
    }
    EXPECT_EQ(find_listener(line(kExact.c_str(), "0A", 1000, 77), "", "127.12.0.1", 8080),
              (Listener{1000, 77}));
    EXPECT_EQ(find_listener(line(kAny.c_str(), "0A", 1000, 5), "", "localhost", 8080),
              std::nullopt);
    EXPECT_EQ(find_listener("", line(kAny6.c_str(), "0A", 7, 5), "::1", 8080), (Listener{7, 5}));
}

TEST(ListenerOn, APortOfThisMachineIsFound) {
    const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in name{};
    name.sin_family = AF_INET;
    name.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof name;
    ASSERT_EQ(::bind(fd, reinterpret_cast<const sockaddr*>(&name), size), 0);
    ASSERT_EQ(::getsockname(fd, reinterpret_cast<sockaddr*>(&name), &size), 0);
    const auto port = ntohs(name.sin_port);
    EXPECT_EQ(listener_at("127.0.0.1", port).value(), std::nullopt) << "it does not listen yet";
    ASSERT_EQ(::listen(fd, 1), 0);
    const auto found = listener_at("127.0.0.1", port).value();
    ASSERT_TRUE(found);
    EXPECT_EQ(found->uid, ::getuid());
    ::close(fd);
}

}  // namespace
}  // namespace ballast
