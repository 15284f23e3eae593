#include "common/net/listener.hpp"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/in.h>

#include <cstring>
#include <filesystem>
#include <vector>

#include "common/base/files.hpp"
#include "common/base/text.hpp"

namespace ballast {
namespace {

constexpr std::size_t kTableLimit = 64U << 20U;

std::optional<Listener> find(std::string_view table, const std::string& wanted) {
    constexpr std::string_view kListen = "0A";
    for (const auto line : split(table, '\n')) {
        // sl local remote st tx:rx tr:when retrnsmt uid timeout inode ...
        auto fields = split(line, ' ');
        std::erase(fields, "");
        if (fields.size() < 10 || fields[1] != wanted || fields[3] != kListen) {
            continue;
        }
        const auto uid = parse_integer(fields[7]);
        const auto inode = parse_integer(fields[9]);
        if (uid && inode) {
            return Listener{static_cast<uid_t>(*uid), static_cast<std::uint64_t>(*inode)};
        }
    }
    return std::nullopt;
}

}  // namespace

std::string table_form(const void* address, std::size_t size) {
    std::string out;
    for (std::size_t at = 0; at < size; at += sizeof(std::uint32_t)) {
        std::uint32_t word = 0;
        std::memcpy(&word, static_cast<const char*>(address) + at, sizeof word);
        out += fmt::format("{:08X}", word);
    }
    return out;
}

std::string mapped_form(in_addr address) {
    in6_addr mapped{};
    mapped.s6_addr[10] = mapped.s6_addr[11] = 0xff;
    std::memcpy(mapped.s6_addr + 12, &address, sizeof address);
    return table_form(&mapped, sizeof mapped);
}

std::optional<Listener> find_listener(std::string_view tcp, std::string_view tcp6,
                                      const std::string& address, std::uint16_t port) {
    struct Place {
        std::string_view table;
        std::string address;
    };
    std::vector<Place> places;  // the first one gets the connection
    in_addr v4{};
    in6_addr v6{};
    const auto any_v6 = table_form(&in6addr_any, sizeof in6addr_any);
    if (::inet_pton(AF_INET, address.c_str(), &v4) == 1) {
        const in_addr any{INADDR_ANY};
        places = {{tcp, table_form(&v4, sizeof v4)},
                  {tcp6, mapped_form(v4)},
                  {tcp, table_form(&any, sizeof any)},
                  {tcp6, mapped_form(any)},
                  {tcp6, any_v6}};
    } else if (::inet_pton(AF_INET6, address.c_str(), &v6) == 1) {
        places = {{tcp6, table_form(&v6, sizeof v6)}, {tcp6, any_v6}};
    }
    for (const auto& place : places) {
        if (const auto found = find(place.table, fmt::format("{}:{:04X}", place.address, port))) {
            return found;
        }
    }
    return std::nullopt;
}

Result<std::optional<Listener>> listener_at(const std::string& address, std::uint16_t port) {
    TRY(const auto tcp, read_file("/proc/net/tcp", kTableLimit));
    // A kernel without IPv6 has no such file.
    const auto tcp6 = read_file("/proc/net/tcp6", kTableLimit);
    if (!tcp6 && tcp6.error().kind != ErrorKind::not_found) {
        return std::unexpected(tcp6.error());
    }
    return find_listener(tcp, tcp6.value_or(""), address, port);
}

std::optional<pid_t> process_with_socket(std::uint64_t inode) {
    const auto link = fmt::format("socket:[{}]", inode);
    namespace fs = std::filesystem;
    std::error_code error;
    auto process = fs::directory_iterator("/proc", error);
    for (; !error && process != fs::directory_iterator(); process.increment(error)) {
        const auto pid = parse_integer(process->path().filename().string());
        if (!pid) {
            continue;
        }
        std::error_code gone;  // it ended meanwhile, or is another user's
        auto fd = fs::directory_iterator(process->path() / "fd", gone);
        for (; !gone && fd != fs::directory_iterator(); fd.increment(gone)) {
            std::error_code ignored;
            if (fs::read_symlink(fd->path(), ignored) == link) {
                return static_cast<pid_t>(*pid);
            }
        }
    }
    return std::nullopt;
}

}  // namespace ballast
