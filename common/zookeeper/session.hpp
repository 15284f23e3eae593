// A short session with a ZooKeeper ensemble. It sends no pings: it is meant to be closed long
// before its timeout, and a coroutine that uses it waits for nothing else meanwhile.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/tls/context.hpp"
#include "common/zookeeper/messages.hpp"

namespace ballast::zookeeper {

struct ServerAddress {
    std::string address;  // or a host name
    std::uint16_t port = 0;
};

// What servers want of a client.
struct Access {
    tls::Context tls{};  // null: in clear
    std::string user{};  // empty: nobody has to log in
    std::string password{};
};

// Owned by the coroutine that uses it. Once a call has failed the connection is closed, and every
// later call fails too.
// Errors of all: unreachable, timed_out, invalid (BAD_FRAME), refused (a code of error_name()).
class Session {
  public:
    static constexpr std::chrono::milliseconds kTimeout{10'000};

    ~Session();
    Session(Session&&) noexcept;
    Session& operator=(Session&&) noexcept;

    // Tries the servers in turn, from a random one on, each for its part of the limit.
    static boost::asio::awaitable<Result<Session>> open(std::vector<ServerAddress> servers,
                                                        std::chrono::milliseconds limit,
                                                        Access access = {});

    // What is read from here on is at least as new as this call: until then a server that follows
    // may lag behind its leader. Fails where there is no leader.
    boost::asio::awaitable<Result<void>> sync(std::chrono::milliseconds limit);

    // Empty: there is no such znode.
    boost::asio::awaitable<Result<std::optional<Znode>>> get(std::string path,
                                                             std::chrono::milliseconds limit);
    boost::asio::awaitable<Result<std::optional<std::vector<std::string>>>> children(
        std::string path, std::chrono::milliseconds limit);
    // In the order of the paths; asked many at a time.
    boost::asio::awaitable<Result<std::vector<std::optional<Znode>>>> get_all(
        std::vector<std::string> paths, std::chrono::milliseconds limit);

    // False: there is no such znode. Refused (BAD_VERSION) where its data has another version; the
    // first makes it the next one.
    boost::asio::awaitable<Result<bool>> set_data(std::string path, std::string data,
                                                  std::int32_t version,
                                                  std::chrono::milliseconds limit);
    boost::asio::awaitable<Result<bool>> remove(std::string path, std::int32_t version,
                                                std::chrono::milliseconds limit);

    // Returns false if the parent does not exist.
    boost::asio::awaitable<Result<bool>> create_sequential(std::string path, std::string data,
                                                           std::chrono::milliseconds limit);

    // Adds what another identity may do. Errors: refused (AUTH_FAILED).
    boost::asio::awaitable<Result<void>> authenticate(std::string scheme, std::string credentials,
                                                      std::chrono::milliseconds limit);
    // One member comes or goes: encode_reconfigure(). Refused also where that is not this session's
    // to say (NO_AUTH), while another change is under way (RECONFIG_IN_PROGRESS), or before a
    // majority of the new members follows (NEW_CONFIG_NO_QUORUM).
    boost::asio::awaitable<Result<void>> reconfigure(std::string joins, std::string leaves,
                                                     std::int64_t version,
                                                     std::chrono::milliseconds limit);

    // Ends the session at the servers, too, so that it does not linger till its timeout.
    boost::asio::awaitable<void> close();

  private:
    struct Impl;
    explicit Session(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

}  // namespace ballast::zookeeper
