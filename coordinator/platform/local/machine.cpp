#include "coordinator/platform/local/machine.hpp"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <map>
#include <system_error>

#include "common/base/collect.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/net/address.hpp"
#include "common/net/listener.hpp"

namespace ballast {
namespace {

// The number after `key` in a file of "key 123 kB" or "key 123" lines.
std::optional<std::int64_t> number_after(const std::filesystem::path& file, std::string_view key) {
    const auto text = read_file(file).value_or("");
    for (const auto line : split(text, '\n')) {
        if (line.starts_with(key)) {
            const auto rest = trim(line.substr(key.size()));
            return parse_integer(rest.substr(0, rest.find(' ')));
        }
    }
    return std::nullopt;
}

std::optional<std::int64_t> number_in(const std::filesystem::path& file) {
    const auto text = read_file(file, 64);
    return text ? parse_integer(trim(*text)) : std::nullopt;
}

struct CgroupFiles {
    const char* limit;
    const char* usage;
    const char* reclaimable;  // in memory.stat
};
// Kernel documentation: admin-guide/cgroup-v2 and cgroup-v1/memory.
constexpr CgroupFiles kVersion1{"memory.limit_in_bytes", "memory.usage_in_bytes",
                                "total_inactive_file "};
constexpr CgroupFiles kVersion2{"memory.max", "memory.current", "inactive_file "};

std::int64_t least_room(std::filesystem::path folder, const std::filesystem::path& mount,
                        const CgroupFiles& files, std::int64_t room) {
    for (;; folder = folder.parent_path()) {
        const auto limit = number_in(folder / files.limit);
        const auto usage = number_in(folder / files.usage);
        if (limit && usage) {
            const auto cache = number_after(folder / "memory.stat", files.reclaimable).value_or(0);
            // The cache can exceed the usage, and "no limit" is close to the largest integer.
            const auto used = std::max<std::int64_t>(0, *usage - cache);
            room = std::min(room, std::max<std::int64_t>(0, *limit - used));
        }
        if (folder == mount || !folder.has_relative_path() || folder == folder.parent_path()) {
            return room;
        }
    }
}

// The nearest folder that exists: where the missing ones would be made.
std::filesystem::path existing_folder(std::filesystem::path folder) {
    while (!is_present(folder) && folder.has_relative_path()) {
        folder = folder.parent_path();
    }
    return folder;
}

std::vector<DiskFact> measure_disks(const std::vector<PlannedNode>& nodes) {
    std::map<std::filesystem::path, DiskFact> disks;
    for (const auto& node : nodes) {
        for (const auto& wanted : node.folders) {
            const auto folder = existing_folder(wanted);
            auto& disk = disks[folder];
            disk.folder = folder;
            ++disk.nodes;
            struct stat status{};
            struct statvfs room{};
            if (::stat(folder.c_str(), &status) == 0 && ::statvfs(folder.c_str(), &room) == 0) {
                disk.file_system = status.st_dev;
                disk.free_bytes = static_cast<std::int64_t>(room.f_bavail * room.f_frsize);
            }
        }
    }
    return to_vector(disks, [](const auto& entry) { return entry.second; });
}

}  // namespace

std::optional<std::int64_t> available_memory(const std::filesystem::path& root) {
    const auto kibibytes = number_after(root / "proc/meminfo", "MemAvailable:");
    if (!kibibytes) {
        return std::nullopt;
    }
    std::int64_t room = *kibibytes * 1024;
    const auto groups = read_file(root / "proc/self/cgroup").value_or("");
    const auto mount = root / "sys/fs/cgroup";
    for (const auto line : split(groups, '\n')) {
        const auto fields = split(line, ':');  // hierarchy:controllers:/path
        if (fields.size() < 3 || fields[2].empty()) {
            continue;
        }
        const auto path = std::filesystem::path(fields[2]).relative_path();
        if (fields[1].empty()) {
            room = least_room(mount / path, mount, kVersion2, room);
        } else if (std::ranges::count(split(fields[1], ','), "memory") > 0) {
            room = least_room(mount / "memory" / path, mount / "memory", kVersion1, room);
        }
    }
    return room;
}

std::string bind_error(const std::string& address, std::uint16_t port) {
    const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const int yes = 1;
    // As servers do: connections that linger in TIME_WAIT do not count.
    ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    sockaddr_in name{};
    name.sin_family = AF_INET;
    name.sin_port = htons(port);
    ::inet_pton(AF_INET, address.c_str(), &name.sin_addr);
    const int result = ::bind(fd, reinterpret_cast<const sockaddr*>(&name), sizeof name);
    // Two sockets may share a name until one of them listens.
    const bool free = result == 0 && ::listen(fd, 1) == 0;
    const int error = errno;
    ::close(fd);
    return free ? std::string() : std::generic_category().message(error);
}

std::string port_holder(const std::string& address, std::uint16_t port) {
    const auto listener = listener_at(listen_address(address), port).value_or(std::nullopt);
    const auto pid = listener ? process_with_socket(listener->inode) : std::nullopt;
    if (!pid) {
        return {};
    }
    const auto name = read_file(fmt::format("/proc/{}/comm", *pid), 64).value_or("");
    return fmt::format("{} (process {})", trim(name), *pid);
}

std::vector<BusyPort> find_busy_ports(const std::string& node, const std::string& address,
                                      std::span<const ListenPort> ports) {
    std::vector<BusyPort> busy;
    for (const auto& port : ports) {
        if (auto error = bind_error(address, port.port); !error.empty()) {
            busy.push_back({node, address, port.port, std::string(port.purpose), std::move(error),
                            port_holder(address, port.port)});
        }
    }
    return busy;
}

MachineFacts measure_machine(const std::vector<PlannedNode>& nodes) {
    MachineFacts facts;
    const auto memory = available_memory("/");
    facts.memory_known = memory.has_value();
    facts.available_memory = memory.value_or(0);
    rlimit limit{};
    ::getrlimit(RLIMIT_NOFILE, &limit);
    facts.open_files_limit = limit.rlim_max;
    facts.disks = measure_disks(nodes);
    for (const auto& node : nodes) {
        std::ranges::move(find_busy_ports(node.name, node.address, node.ports),
                          std::back_inserter(facts.busy_ports));
    }
    return facts;
}

std::vector<SegmentCount> count_segments(const std::vector<PlannedNode>& nodes) {
    std::vector<SegmentCount> counts;
    for (const auto& node : nodes) {
        if (node.role != Role::kafka) {
            continue;
        }
        SegmentCount count{.node = node.name};
        for (const auto& folder : node.folders) {
            std::error_code error;
            std::filesystem::recursive_directory_iterator entry(
                folder, std::filesystem::directory_options::skip_permission_denied, error);
            for (; !error && entry != std::filesystem::recursive_directory_iterator();
                 entry.increment(error)) {
                count.segments += entry->path().extension() == ".timeindex" ? 1 : 0;
            }
        }
        counts.push_back(std::move(count));
    }
    return counts;
}

}  // namespace ballast
