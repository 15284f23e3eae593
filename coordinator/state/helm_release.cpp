#include "coordinator/state/helm_release.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/model/agentless_errors.hpp"

namespace ballast {
namespace {

std::filesystem::path release_file(const ClusterFolder& folder) {
    return folder.root / "release.json";
}

Result<HelmRelease> parse_release(std::string_view text) {
    TRY(const auto root, parse_json(text));
    const JsonView view(root);
    HelmRelease release;
    TRY(release.name, view.string("release"));
    TRY(release.name_space, view.string("namespace"));
    return release;
}

std::string helm_command(const HelmRelease& release, LocalCommand command) {
    const auto& [name, name_space] = release;
    switch (command) {
        case LocalCommand::up:
            return fmt::format("change your values and run `helm upgrade {} CHART -n {} -f VALUES`",
                               name, name_space);
        case LocalCommand::down:
            return fmt::format("stop it with `helm uninstall {} -n {}`, which keeps its volumes",
                               name, name_space);
        case LocalCommand::purge:
            return fmt::format(
                "stop it with `helm uninstall {0} -n {1}`, then permanently delete its data with "
                "`kubectl delete pvc -n {1} -l app.kubernetes.io/instance={0}`",
                name, name_space);
    }
    return {};
}

std::string machines_command(const std::string& name, LocalCommand command) {
    switch (command) {
        case LocalCommand::up:
            return "to change it, run `ballast apply FILE`; " +
                   remedy(Deployment::hosts, Remedy::start_node);
        case LocalCommand::down:
            return fmt::format(
                "to stop it, run `systemctl disable --now 'ballast-{}-*'` on each host, and stop "
                "ZooKeeper last",
                name);
        case LocalCommand::purge:
            return fmt::format(
                "stop it on each host, then delete its directory there (by default "
                "/var/lib/ballast/{})",
                name);
    }
    return {};
}

}  // namespace

Result<void> write_release(const ClusterFolder& folder, const HelmRelease& release) {
    const auto root = json_object({{"release", release.name}, {"namespace", release.name_space}});
    TRY_VOID(update_file_durably(release_file(folder), to_json(root) + "\n", kPrivateFile));
    return {};
}

Result<std::optional<HelmRelease>> read_release(const ClusterFolder& folder) {
    const auto text = read_file(release_file(folder));
    if (!text && text.error().kind == ErrorKind::not_found) {
        return std::nullopt;
    }
    return in_context(text ? parse_release(*text) : std::unexpected(text.error()),
                      release_file(folder).string());
}

Result<void> check_is_local(const ClusterFolder& folder, LocalCommand command) {
    if (is_attached(folder)) {
        return needs_agents();
    }
    if (is_on_machines(folder)) {
        const auto name = folder.root.filename().string();
        return fail(ErrorKind::refused,
                    fmt::format("cluster {} runs on dedicated hosts: {}", name,
                                machines_command(name, command)),
                    "RUNS_ON_MACHINES");
    }
    TRY(const auto release, read_release(folder));
    if (!release) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("cluster {} runs in Kubernetes: {}", release->name,
                            helm_command(*release, command)),
                "RUNS_IN_KUBERNETES");
}

}  // namespace ballast
