// `ballast update`: the coordinator first, then the host services, then the agents.
#include <fmt/format.h>
#include <json/value.h>
#include <unistd.h>

#include <algorithm>
#include <map>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/base/display_width.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/base/version.hpp"
#include "common/document/principals.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/hosts/own_services.hpp"
#include "coordinator/cli/hosts/running_versions.hpp"
#include "coordinator/cli/node/agent_upgrade.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/host/service/coordinator_host.hpp"
#include "coordinator/host/service/host_programs.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/cluster_site.hpp"
#include "coordinator/state/newest_version.hpp"

namespace ballast::cli {
namespace {

Result<void> check_versions(const ClusterFolder& folder, bool allows_downgrade) {
    TRY_VOID(check_none_too_old(folder));
    return allows_downgrade ? Result<void>() : check_no_downgrade(folder);
}

class ClusterUpdate {
  public:
    ClusterUpdate(ClusterFolder folder, bool allows_downgrade, Terminal& terminal)
        : folder_(std::move(folder)), allows_downgrade_(allows_downgrade), terminal_(terminal) {}

    // Returns the exit code of a failure that it has reported, or else kExitDone.
    Result<int> run() {
        if (site_of(folder_).deployment == Deployment::hosts) {
            TRY_VOID(update_hosts());
        } else {
            TRY_VOID(update_local_coordinator(folder_, allows_downgrade_, terminal_));
            if (!is_attached(folder_)) {
                TRY(nodes_, current_nodes(folder_));
            }
        }
        if (!nodes_.empty() && !operator_agents(folder_)) {
            open_steps.emplace_back("to upgrade the agents, run `ballast update` on a workstation");
        } else if (!nodes_.empty()) {
            if (auto code = update_agents(); code != kExitDone) {
                return code;
            }
            compare_unreported_coordinator();
            find_later_steps();
        }
        return kExitDone;
    }

    // Some program still differs from the installed one until these are done.
    std::vector<std::string> open_steps;
    std::vector<std::string> later_steps;

  private:
    ClusterFolder folder_;
    bool allows_downgrade_;
    Terminal& terminal_;
    api::HostList hosts_;  // It is empty unless the cluster runs on hosts.
    std::vector<NodeIdentity> nodes_;
    std::map<std::string, std::string> agent_versions_;  // before the update, by node
    std::string asked_at_;
    bool has_other_builds_ = false;  // A host that has not joined lacks the build that is here.

    Result<api::HostList> read_hosts() const {
        return api::read<api::HostList>(ask_cluster(folder_, {.target = "/v1/hosts"}));
    }

    static bool has_outdated_service(const api::HostEntry& host) {
        const auto& programs = *host.ballast;
        return *programs.running != version() || *programs.service_outdated;
    }

    // Hosts can have different builds of one version, so each program is compared on its own host.
    bool is_outdated(const RunningCoordinator& running, const api::HostEntry& host) const {
        const auto members = parse_cluster_nodes(*hosts_.members);
        const auto& programs = *host.ballast;
        return members && host.address == members->coordinator &&
               *programs.installed == version() && *programs.coordinator_sha256 != running.sha256;
    }

    // What has not restarted in time becomes an open step.
    void await_hosts(RunningCoordinator asked) {
        // A new coordinator has the hosts' earlier reports until they pull again.
        asked_at_ = to_rfc3339(SystemClock().wall());
        const auto is_settled = [&](const api::HostEntry& host) {
            const bool restarts = *host.ballast->installed == version() &&
                                  (has_outdated_service(host) || is_outdated(asked, host));
            return !host.problem.empty() || !host.joined ||
                   (!restarts && *host.last_contact > asked_at_);
        };
        repeat_until(kServiceRestarts, [&] {
            const auto running = running_coordinator(folder_);
            if (!running) {
                return false;
            }
            asked = *running;
            const auto listed = read_hosts();
            hosts_ = listed.value_or(api::HostList());
            return listed && std::ranges::all_of(hosts_.hosts, is_settled);
        });
    }

    Result<void> update_hosts() {
        TRY(const auto before, running_coordinator(folder_));
        const auto body = api::write(api::UpdateRequest{std::string(version()), allows_downgrade_});
        TRY_VOID(ask_cluster(folder_,
                             {.method = "POST", .target = "/v1/update", .body = to_json(body)}));
        await_hosts(before);
        TRY(hosts_, read_hosts());
        TRY(const auto running, running_coordinator(folder_));
        bool is_old = running.version != version();
        for (const auto& host : hosts_.hosts) {
            note_host(host);
            is_old = is_old || is_outdated(running, host);
        }
        if (is_old) {
            open_steps.push_back(fmt::format(
                "the coordinator still runs {}Ballast {}, so no agent was upgraded; install the "
                "package on its host, and run `sudo ballast update` there",
                running.version == version() ? "another build of " : "", running.version));
            return {};
        }
        TRY(const auto members, parse_cluster_nodes(*hosts_.members));
        nodes_ = node_identities(members);
        return {};
    }

    void note_host(const api::HostEntry& host) {
        const auto name = printable(host.name);
        const auto installed = printable(*host.ballast->installed);
        if (!host.joined) {
            return;
        }
        if (!host.problem.empty() && *host.last_contact < asked_at_) {
            open_steps.push_back(fmt::format(
                "the host service of {} is not responding; start it, and repeat this command",
                name));
        } else if (installed != version()) {
            open_steps.push_back(fmt::format(
                "host {} has the package of Ballast {}; install {} there, and repeat this command",
                name, installed.empty() ? "(unknown version)" : installed, version()));
        } else if (has_outdated_service(host)) {
            open_steps.push_back(fmt::format(
                "the host service of {} has not restarted; run `sudo ballast update` on that host",
                name));
        }
    }

    bool reports_programs(const std::string& address) const {
        return std::ranges::any_of(hosts_.hosts, [&](const api::HostEntry& host) {
            return host.address == address && !host.ballast->installed->empty();
        });
    }

    // If the hosts that have not joined have this build of the agent, they have its coordinator.
    void compare_unreported_coordinator() {
        const auto members = parse_cluster_nodes(*hosts_.members);
        const auto running = running_coordinator(folder_);
        if (members && running && !reports_programs(members->coordinator) &&
            running->sha256 != own_.look().coordinator_sha256) {
            (has_other_builds_ ? later_steps : open_steps)
                .emplace_back(
                    "the coordinator runs another build than the one here; to restart it with the "
                    "programs of its host, run `sudo ballast update` there");
        }
    }

    // A host that does not report its programs may have them where this one has. The path is empty
    // if the host has the package of another version.
    Result<coordinator::AgentProgram> agent_for(const NodeIdentity& node) {
        for (const auto& host : hosts_.hosts) {
            const auto& programs = *host.ballast;
            if (host.address == node.address && !programs.installed->empty()) {
                return *programs.installed == version()
                           ? coordinator::AgentProgram{*programs.agent, *programs.agent_sha256}
                           : coordinator::AgentProgram{};
            }
        }
        const auto& own = own_.look();
        if (own.installed != version()) {
            return fail(ErrorKind::not_found,
                        fmt::format("there is no ballast-agent {} beside this program", version()));
        }
        return coordinator::AgentProgram{own.agent, own.agent_sha256};
    }

    // An operation has one binary, so hosts with another path or build get their own.
    Result<int> update_agents() {
        constexpr std::chrono::seconds kAgentStarts{60};
        TRY(const auto agents, operator_agents(folder_));
        const auto reports = agent_api::ask_nodes(agents, nodes_);
        std::map<std::pair<std::string, std::string>, std::vector<NodeIdentity>> outdated;
        for (std::size_t i = 0; i < nodes_.size(); ++i) {
            const auto& node = nodes_[i];
            TRY(const auto wanted, agent_for(node));
            if (!reports[i]) {
                open_steps.push_back(fmt::format(
                    "the agent of {} on {} is not responding ({}); start it, and repeat this "
                    "command",
                    node.name, node.address, printable(reports[i].error().message)));
                continue;
            }
            const auto& runs = reports[i]->versions;
            // It may have been down at the first check.
            TRY_VOID(allows_downgrade_ ? Result<void>()
                                       : check_not_newer("the agent of " + node.name, runs.agent));
            if (!wanted.binary.empty() && runs.agent_sha256 != wanted.sha256) {
                outdated[{wanted.binary, wanted.sha256}].push_back(node);
                agent_versions_[node.name] = runs.agent;
            }
        }
        for (const auto& [program, nodes] : outdated) {
            const OrderRequest request{.reason = fmt::format("update to Ballast {}", version()),
                                       .force_after = {},
                                       .timeout = kAgentStarts,
                                       .binary = program.first,
                                       .sha256 = program.second};
            if (auto code = replace_agents(request, nodes); code != kExitDone) {
                return code;
            }
        }
        return kExitDone;
    }

    // An agent that refuses or is silent has not changed, so the others continue in a new
    // operation. Any other failure ends the update.
    Result<int> replace_agents(const OrderRequest& request, std::vector<NodeIdentity> nodes) {
        TRY(const auto running, find_coordinator(folder_));
        while (!nodes.empty()) {
            const auto work = agent_upgrade_operation(folder_, request, nodes, terminal_);
            const auto begun = begin_operation(running, work.request, terminal_);
            if (!begun && begun.error().kind == ErrorKind::refused) {
                open_steps.push_back(
                    fmt::format("repeat this command once the agents can be upgraded: {}",
                                printable(begun.error().message)));
                break;
            }
            TRY_VOID(begun);
            const auto end = follow_nodes(running, *begun, work, terminal_);
            if (!end) {
                return end.error();
            }
            const auto& code = end->code;
            if (code != coordinator::kNodeRefused && code != coordinator::kNodeSilent) {
                return report_end(*end, terminal_);
            }
            const auto done =
                std::min<std::size_t>(static_cast<std::size_t>(end->nodes_done), nodes.size() - 1);
            note_unchanged(nodes[done], printable(end->message));
            nodes.erase(nodes.begin(), nodes.begin() + static_cast<std::ptrdiff_t>(done) + 1);
        }
        return kExitDone;
    }

    void note_unchanged(const NodeIdentity& node, const std::string& why) {
        if (agent_versions_[node.name] == version() && !hosts_.hosts.empty() &&
            !reports_programs(node.address)) {
            has_other_builds_ = true;
            later_steps.push_back(
                fmt::format("{} runs this version, but its build cannot be checked from here ({}); "
                            "if it is old, replace it with `ballast agent upgrade --binary`",
                            node.name, why));
        } else {
            open_steps.push_back(
                fmt::format("{}; check that the host {} has the package, and repeat this command",
                            why, node.address));
        }
    }

    void find_later_steps() {
        if (!hosts_.hosts.empty() && !hosts_.has_ca_key) {
            later_steps.emplace_back(
                "the coordinator lacks the CA key, which joining hosts and changing users need; "
                "run `ballast secrets import` where you created the host bundles");
        }
        const auto health = api::read<api::Health>(ask_cluster(folder_, {.target = "/v1/health"}));
        if (health &&
            std::ranges::count(health->findings, "NODE_CONFIG_DIFFERS", &api::Finding::code) > 0) {
            later_steps.emplace_back(
                "some nodes run another configuration; read `ballast diff`, and run `ballast "
                "apply`");
        }
        const auto coordinator = find_coordinator(folder_);
        const auto present =
            coordinator ? present_document(*coordinator) : std::unexpected(coordinator.error());
        if (present && document::has_legacy_mapping(present->document)) {
            later_steps.emplace_back(
                "mTLS listeners use the legacy principal mapping; to switch, check and apply "
                "`--set "
                "kafka.config.ballast.principal.mapping=strict` with `ballast diff` and `ballast "
                "apply`");
        }
    }

    OwnPrograms own_;
};

int report_update(const ClusterUpdate& update, Terminal& terminal) {
    auto steps = update.open_steps;
    steps.insert(steps.end(), update.later_steps.begin(), update.later_steps.end());
    terminal.result()["complete"] = update.open_steps.empty();
    terminal.result()["steps"] = text_array(steps);
    terminal.write(fmt::format(
        "the cluster {} Ballast {}\n",
        update.open_steps.empty() ? "runs" : "does not yet run only the installed", version()));
    for (const auto& step : steps) {
        terminal.write(terminal.suggested("next: " + step + "\n"));
    }
    return update.open_steps.empty() ? kExitDone : kExitRefused;
}

Result<int> update_cluster(const ClusterFolder& folder, bool allows_downgrade, Terminal& terminal) {
    if (site_of(folder).deployment == Deployment::kubernetes) {
        return fail(
            ErrorKind::refused,
            "in Kubernetes, run `helm upgrade` with the new chart, and then `ballast roll`");
    }
    TRY_VOID(check_versions(folder, allows_downgrade));
    if (const auto found = find_coordinator(folder); found && !found->stopped.empty()) {
        terminal.write(terminal.suggested(fmt::format(
            "the cluster is stopped; `ballast up{}` starts it with the installed programs\n",
            allows_downgrade ? " --allow-downgrade" : "")));
        return kExitDone;
    }
    ClusterUpdate update(folder, allows_downgrade, terminal);
    TRY(const int code, update.run());
    return code == kExitDone ? report_update(update, terminal) : code;
}

Result<int> update_from_here(const ClusterChoice& choice, bool allows_downgrade,
                             Terminal& terminal) {
    const auto folder = find_cluster(choice.name, choice.dir);
    const auto name =
        folder && choice.name.empty() ? folder->root.filename().string() : choice.name;
    const auto home = find_home(name, choice.dir);
    if (!home) {
        return folder ? update_cluster(*folder, allows_downgrade, terminal)
                      : std::unexpected(folder.error());
    }
    const bool is_root = ::geteuid() == 0;
    TRY(const auto site, enter_installed_host(*home));
    if (!is_root &&
        (is_present(std::filesystem::path(kUnits) / unit_name(site.cluster, "host")) ||
         is_present(std::filesystem::path(kUnits) / unit_name(site.cluster, "coordinator")))) {
        return fail(ErrorKind::refused,
                    "systemd runs this host's services; use `sudo ballast update`");
    }
    const bool has_own_directory = folder && folder->root != *home;  // of the calling user
    if (has_own_directory) {
        TRY_VOID(with_privileges([&] { return check_versions(*folder, allows_downgrade); }));
    }
    TRY_VOID(check_versions({*home}, allows_downgrade));
    TRY_VOID(allows_downgrade ? accept_downgrade({*home}, version()) : Result<void>());
    TRY_VOID(update_this_host(site, terminal));
    if (has_own_directory) {
        Result<int> code;
        TRY_VOID(with_privileges([&] {
            code = update_cluster(*folder, allows_downgrade, terminal);
            return Result<void>();
        }));
        return code;
    }
    if (read_machine_record(*home).value_or(MachineRecord{}).coordinator) {
        return update_cluster({*home}, allows_downgrade, terminal);
    }
    const std::string step =
        "this does not check its agents; `ballast update` on the coordinator's host or on a "
        "workstation upgrades those that are old";
    terminal.result()["complete"] = false;
    terminal.result()["steps"].append(step);
    terminal.write(fmt::format("the services of host {} are current\nnext: {}\n", site.host, step));
    return kExitDone;
}

int run_update(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    terminal.result()["version"] = std::string(version());
    const auto code = update_from_here(choice, read.flag("allow-downgrade"), terminal);
    return code ? *code : report_error(terminal, code.error());
}

}  // namespace

std::vector<CommandSpec> update_rows() {
    return {
        {.path = "update",
         .run = run_update,
         .summary = "Move a running cluster to the installed Ballast",
         .text = "Install the new package first, on every host. This command restarts the "
                 "coordinator and the host services, and then replaces the agents one at a time "
                 "in an operation, which cannot run beside another one. It restarts no JVM, and "
                 "skips each program whose content is the installed one. It ends with the "
                 "steps that the cluster still needs, such as hosts whose package is old.\nOn a "
                 "host that has neither the coordinator nor an operator's credentials, it only "
                 "restarts the host service.",
         .options = {{.name = "allow-downgrade",
                      .value = flag(),
                      .help = "Go back to this version although a newer one has run the cluster"},
                     result_output()},
         .examples = {{"ballast update", "Finish an upgrade of Ballast"}},
         .exit_codes = {{0, "everything that this host can update runs this version"},
                        {1, "a new agent failed, and its node went back to the previous one"},
                        {3, kNoCoordinator},
                        {4,
                         "some programs are still old, and the steps are printed; or the cluster "
                         "has run a newer version, is too old, or has an unusable client file"},
                        {5, "a service did not come back in time"}}}};
}

}  // namespace ballast::cli
