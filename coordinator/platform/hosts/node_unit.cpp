#include "coordinator/platform/hosts/node_unit.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/cluster/node_folder.hpp"

namespace ballast {
namespace {

// Why the settings are as they are stands in the unit itself: there a person will look.
constexpr const char* kUnit = R"([Unit]
Description=Ballast: {name} of cluster {cluster}
Wants=network-online.target
After=network-online.target
# Wait for the data disks, even if they are mounted with nofail.
RequiresMountsFor={mounts}
# Restart without limit, except after `ballast down`. The agent blocks any JVM start that would be
# unsafe.
StartLimitIntervalSec=0

[Service]
Type=exec
User={user}
{prepare}ExecStart={init} --node-dir {node_dir} --agent {agent}
WorkingDirectory=/
Restart=on-failure
RestartSec=1s

# Signal only ballast-init. On SIGTERM, its agent drains and stops the JVM. If ballast-init dies,
# the JVM keeps serving until the agent of the next ballast-init shuts it down gracefully. Killing a
# broker would force log recovery at its next start.
KillMode=process
# A broker needs time to transfer partition leadership and close its logs.
TimeoutStopSec=15min
# The agent handles an OOM kill of the JVM, so systemd must not stop the whole unit.
OOMPolicy=continue

# Without a UTF-8 locale, the JVM cannot open paths that contain non-ASCII characters.
Environment=LC_ALL=C.UTF-8
# A broker keeps every segment and connection open.
LimitNOFILE=1000000
TasksMax=infinity
# Core dumps could contain secrets.
LimitCORE=0

NoNewPrivileges=yes
CapabilityBoundingSet=
ProtectSystem=full
ProtectKernelTunables=yes
ProtectKernelModules=yes
ProtectControlGroups=yes
RestrictSUIDSGID=yes
RestrictRealtime=yes
RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK
LockPersonality=yes
SystemCallArchitectures=native

[Install]
WantedBy=multi-user.target
)";

constexpr const char* kHostUnit = R"([Unit]
Description=Ballast: host service of cluster {}
Wants=network-online.target
After=network-online.target
RequiresMountsFor={}
StartLimitIntervalSec=0

[Service]
Type=exec
# It starts as root to manage the units of the nodes, and does all other work as their user. No node
# depends on this unit.
ExecStart={} hosts serve --dir {}
WorkingDirectory=/
Restart=on-failure
RestartSec=5s
Environment=LC_ALL=C.UTF-8
LimitCORE=0

[Install]
WantedBy=multi-user.target
)";

constexpr const char* kAttachedUnit = R"([Unit]
Description=Ballast: coordinator of the attached cluster {}
Wants=network-online.target
After=network-online.target
RequiresMountsFor={}
StartLimitIntervalSec=0

[Service]
Type=exec
User={}
ExecStart={} coordinator serve --dir {}
WorkingDirectory=/
# `ballast attach` and `ballast update` end the coordinator to load their changes.
Restart=always
RestartSec=1s
# A restart command that is ended halfway could leave its node down.
KillMode=process
Environment=LC_ALL=C.UTF-8
LimitCORE=0

[Install]
WantedBy=multi-user.target
)";
// systemd ignores a line that is no UTF-8.
bool fits_in_line(std::string_view text) {
    return is_valid_utf8(text) && std::ranges::none_of(text, [](char c) {
               return static_cast<unsigned char>(c) < 0x20 || c == 0x7F;
           });
}

// In other settings than ExecStart= only "%" has a meaning.
std::string plain(std::string_view text) {
    std::string out;
    for (const char c : text) {
        out += c;
        if (c == '%') {
            out += c;
        }
    }
    return out;
}

std::string prepare_lines(const UnitInput& input) {
    std::string out;
    if (!input.runtime_folder.empty()) {
        out += fmt::format(
            "# Secrets are kept in memory and preserved, because a JVM can outlive its "
            "ballast-init.\nRuntimeDirectory={}\nRuntimeDirectoryMode="
            "0700\nRuntimeDirectoryPreserve=yes\n",
            plain(input.runtime_folder));
    }
    for (std::size_t i = 0; i < input.before.size(); ++i) {
        out += i == 0 ? "ExecStartPre=" : " ";
        out += quote_for_systemd(input.before[i],
                                 i == 0 ? SystemdWord::program : SystemdWord::argument);
    }
    return input.before.empty() ? out : out + "\n";
}

// The node's volume, and each log directory, which is absolute or relative to that volume.
std::string mounts_of(const UnitInput& input) {
    const auto volume = NodeFolder{input.node_dir}.volume();
    std::vector<std::string> paths{quote_for_systemd(volume.string(), SystemdWord::program)};
    for (const auto& dir : input.log_dirs) {
        paths.push_back(
            quote_for_systemd((volume / dir).lexically_normal().string(), SystemdWord::program));
    }
    return join(paths, " ");
}

}  // namespace

std::string quote_for_systemd(std::string_view word, SystemdWord kind) {
    std::string out = "\"";
    for (const char c : word) {
        if (c == '"' || c == '\\') {
            out += '\\';
        } else if (c == '%' || (c == '$' && kind == SystemdWord::argument)) {
            out += c;
        }
        out += c;
    }
    return out + '"';
}

Result<std::string> render_unit(const UnitInput& input) {
    std::vector<std::string> texts{input.node.name,     input.node.cluster,
                                   input.user,          input.node_dir.string(),
                                   input.init.string(), input.agent.string()};
    texts.insert(texts.end(), input.log_dirs.begin(), input.log_dirs.end());
    texts.insert(texts.end(), input.before.begin(), input.before.end());
    for (const auto& text : texts) {
        if (text.empty() || !fits_in_line(text)) {
            return fail(ErrorKind::invalid,
                        fmt::format("'{}' cannot be used in a systemd unit", text));
        }
    }
    if (input.init.native().find_first_of("\"'\\") != std::string::npos) {
        return fail(ErrorKind::invalid,
                    fmt::format("systemd cannot start a program whose path contains a quote or "
                                "backslash: move {} to another directory",
                                input.init.parent_path().string()));
    }
    return fmt::format(
        kUnit, fmt::arg("name", plain(input.node.name)),
        fmt::arg("cluster", plain(input.node.cluster)), fmt::arg("user", plain(input.user)),
        fmt::arg("mounts", mounts_of(input)), fmt::arg("prepare", prepare_lines(input)),
        fmt::arg("init", quote_for_systemd(input.init.string(), SystemdWord::program)),
        fmt::arg("node_dir", quote_for_systemd(input.node_dir.string())),
        fmt::arg("agent", quote_for_systemd(input.agent.string())));
}

Result<std::string> render_host_unit(const std::string& cluster,
                                     const std::filesystem::path& program,
                                     const std::filesystem::path& home) {
    if (!fits_in_line(cluster + program.string() + home.string())) {
        return fail(ErrorKind::invalid,
                    fmt::format("'{}' cannot be used in a systemd unit", home.string()));
    }
    return fmt::format(kHostUnit, plain(cluster),
                       quote_for_systemd(home.string(), SystemdWord::program),
                       quote_for_systemd(program.string(), SystemdWord::program),
                       quote_for_systemd(home.string()));
}

Result<std::string> render_attached_unit(const std::string& cluster, const std::string& user,
                                         const std::filesystem::path& program,
                                         const std::filesystem::path& folder) {
    if (!fits_in_line(cluster + user + program.string() + folder.string())) {
        return fail(ErrorKind::invalid,
                    fmt::format("'{}' cannot be used in a systemd unit", folder.string()));
    }
    return fmt::format(kAttachedUnit, plain(cluster),
                       quote_for_systemd(folder.string(), SystemdWord::program), plain(user),
                       quote_for_systemd(program.string(), SystemdWord::program),
                       quote_for_systemd(folder.string()));
}

}  // namespace ballast
