// A systemd unit that keeps one node: ballast-init in the foreground, started again whenever it
// ends.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast {

struct UnitInput {
    NodeIdentity node;
    std::filesystem::path node_dir;
    std::filesystem::path init;   // the program ballast-init
    std::filesystem::path agent;  // the program ballast-agent
    std::string user;
    std::vector<std::string> before = {};    // a command, run before each start; empty: none
    std::string runtime_folder = {};         // below /run, made for it; empty: none
    std::vector<std::string> log_dirs = {};  // of a broker, as kafka.storage.dirs has them
};

// The unit's text. Errors: invalid where a path or name cannot stand in a unit (a line feed).
Result<std::string> render_unit(const UnitInput& input);

// The unit of the host service. `program` is `ballast`. Errors: as render_unit().
Result<std::string> render_host_unit(const std::string& cluster,
                                     const std::filesystem::path& program,
                                     const std::filesystem::path& home);

// The unit of an attached cluster's coordinator. Errors: as render_unit().
Result<std::string> render_attached_unit(const std::string& cluster, const std::string& user,
                                         const std::filesystem::path& program,
                                         const std::filesystem::path& folder);
// A word of ExecStart=, quoted so that systemd reads it back unchanged (systemd.service(5),
// "Command lines": quotes, backslashes, % specifiers and $ variables, which it knows only in the
// arguments).
enum class SystemdWord : std::uint8_t { program, argument };
std::string quote_for_systemd(std::string_view word, SystemdWord kind = SystemdWord::argument);

}  // namespace ballast
