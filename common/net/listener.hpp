// Whose the listener on a TCP port is: before a secret is sent there. Only who listens counts: the
// other end of a new connection is shown as root's until its program has accepted it.
#pragma once

#include <netinet/in.h>
#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast {

struct Listener {
    uid_t uid = 0;
    std::uint64_t inode = 0;  // of its socket, as in /proc/PID/fd
    bool operator==(const Listener&) const = default;
    // Root could do all that its owner can.
    bool belongs_to(uid_t owner) const { return uid == owner || uid == 0; }
};

// An address as /proc/net/tcp and tcp6 print it: 32-bit words in the machine's own order.
std::string table_form(const void* address, std::size_t size);
// The same for an IPv4 address that is mapped to IPv6.
std::string mapped_form(in_addr address);

// Who gets a connection to this numeric address and port, by the texts of /proc/net/tcp and
// /proc/net/tcp6 (proc(5)): a listener on the address itself before one on all, IPv4 before IPv6's
// form of it, as the kernel chooses. Pure. Empty: nobody listens, or the address is none.
std::optional<Listener> find_listener(std::string_view tcp, std::string_view tcp6,
                                      const std::string& address, std::uint16_t port);

// In the network namespace of this process. Errors: io (the tables cannot be read).
Result<std::optional<Listener>> listener_at(const std::string& address, std::uint16_t port);

// The process that has the socket with this inode open. Those of other users cannot be seen.
std::optional<pid_t> process_with_socket(std::uint64_t inode);

}  // namespace ballast
