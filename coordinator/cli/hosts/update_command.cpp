// `ballast update`: the coordinator first, then the host services, then the agents.
#include <fmt/format.h>
#include <json/value.h>
#include <unistd.h>

#include <algorithm>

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
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/hosts/coordinator_host.hpp"
#include "coordinator/cli/hosts/host_programs.hpp"
#include "coordinator/cli/hosts/host_setup.hpp"
#include "coordinator/cli/node/agent_upgrade.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/cluster_site.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kServiceRestarts{60};

bool is_newer_than_own(const std::string& other) {
    const auto numbers = [](std::string_view text) {
        std::vector<std::int64_t> parts;
        for (const auto part : split(text, '.')) {
            parts.push_back(parse_integer(part).value_or(0));
        }
        return parts;
    };
    return numbers(other) > numbers(version());
}

// A host's directory is not in the user's list of clusters, so it is used directly.
Result<Json::Value> ask_cluster(const ClusterFolder& folder, http::ClientRequest request) {
    TRY(const auto coordinator, find_coordinator(folder));
    return ask_coordinator(coordinator, std::move(request));
}

// Only the first release does not report its version.
Result<std::string> coordinator_version(const ClusterFolder& folder) {
    TRY(const auto health, ask_cluster(folder, {.target = "/v1/health"}));
    auto running = health.get("coordinator_version", "0.1.0").asString();
    if (is_newer_than_own(running)) {
        return fail(ErrorKind::refused,
                    fmt::format("the coordinator runs Ballast {}, which is newer than this {}; "
                                "install the current package here",
                                running, version()));
    }
    return running;
}

Result<void> await_new_coordinator(const ClusterFolder& folder, Terminal& terminal) {
    if (!repeat_until(kServiceRestarts,
                      [&] { return coordinator_version(folder) == std::string(version()); })) {
        return fail(ErrorKind::timed_out,
                    fmt::format("the coordinator does not answer as Ballast {} yet; its log has "
                                "the reason",
                                version()));
    }
    terminal.write(fmt::format("the coordinator now runs Ballast {}\n", version()));
    return {};
}

// One that does not answer is restarted too, because an earlier run may have been interrupted.
Result<void> update_own_coordinator(const ClusterFolder& folder,
                                    const std::function<Result<void>()>& restart,
                                    Terminal& terminal) {
    const auto running = coordinator_version(folder);
    if (running ? *running == version() : running.error().kind == ErrorKind::refused) {
        return running ? Result<void>() : std::unexpected(running.error());
    }
    TRY_VOID(restart());
    return await_new_coordinator(folder, terminal);
}

Result<void> update_this_host(const JoinOutcome& site, Terminal& terminal) {
    TRY(const auto record, read_machine_record(site.home));
    if (record.coordinator) {
        TRY_VOID(update_own_coordinator(
            {site.home}, [&] { return restart_coordinator(site); }, terminal));
    }
    const HostServiceFiles files(site.home);
    const auto is_current = [&] { return read_file(files.version()) == std::string(version()); };
    if (!is_present(files.credentials()) || is_current()) {
        return {};
    }
    TRY_VOID(restart_host_service(site));
    if (!repeat_until(kServiceRestarts, is_current)) {
        return fail(
            ErrorKind::timed_out,
            fmt::format("the host service has not started as Ballast {}; check its log, and "
                        "that the package has replaced the programs of its unit",
                        version()));
    }
    terminal.write(
        fmt::format("the host service of {} now runs Ballast {}\n", site.host, version()));
    return {};
}

class ClusterUpdate {
  public:
    ClusterUpdate(ClusterFolder folder, Terminal& terminal)
        : folder_(std::move(folder)), terminal_(terminal) {}

    Result<void> run() {
        if (site_of(folder_).deployment == Deployment::hosts) {
            TRY_VOID(update_hosts());
        } else {
            if (const auto found = find_coordinator(folder_);
                found && found->owner != ::geteuid()) {
                return fail(ErrorKind::refused,
                            "the coordinator would restart as another user; run the command as "
                            "the user who owns " +
                                folder_.root.string());
            }
            TRY_VOID(update_own_coordinator(
                folder_, [&] { return restart_local_coordinator(folder_); }, terminal_));
            if (!is_attached(folder_)) {
                TRY(nodes_, current_nodes(folder_));
            }
        }
        if (!nodes_.empty() && !operator_agents(folder_)) {
            open_steps.emplace_back("to upgrade the agents, run `ballast update` on a workstation");
        } else if (!nodes_.empty()) {
            TRY_VOID(update_agents());
            find_later_steps();
        }
        return {};
    }

    // Some program still runs another version until these are done.
    std::vector<std::string> open_steps;
    std::vector<std::string> later_steps;

  private:
    ClusterFolder folder_;
    Terminal& terminal_;
    Json::Value hosts_;  // the answer of GET /v1/hosts
    std::vector<NodeIdentity> nodes_;
    bool had_first_release_ = false;

    static bool is_restarting(const Json::Value& host) {
        const auto& programs = host["ballast"];
        return programs["installed"].asString() == version() &&
               programs["running"].asString() != version() && host["problem"] == "";
    }

    Result<void> update_hosts() {
        TRY(const auto before, coordinator_version(folder_));
        Json::Value body;
        body["version"] = std::string(version());
        const auto asked =
            ask_cluster(folder_, {.method = "POST", .target = "/v1/update", .body = to_json(body)});
        if (!asked && lacks_route(asked.error(), "/v1/update")) {
            open_steps.push_back(fmt::format(
                "the coordinator runs Ballast {}; install the package on its host, run `sudo "
                "ballast update` there, and repeat this command",
                before));
            return {};
        }
        TRY_VOID(asked);
        // A new coordinator has the hosts' earlier reports until they pull again.
        const auto asked_at = to_rfc3339(SystemClock().wall());
        const auto is_settled = [&](const Json::Value& host) {
            return !is_restarting(host) && (host["problem"] != "" || !host["joined"].asBool() ||
                                            host["last_contact"].asString() > asked_at);
        };
        repeat_until(kServiceRestarts, [&] {
            hosts_ = ask_cluster(folder_, {.target = "/v1/hosts"}).value_or(Json::Value());
            return !hosts_.isNull() &&
                   std::ranges::all_of(std::as_const(hosts_)["hosts"], is_settled);
        });
        TRY(hosts_, ask_cluster(folder_, {.target = "/v1/hosts"}));
        for (const auto& host : hosts_["hosts"]) {
            note_host(host);
        }
        TRY(const auto running, coordinator_version(folder_));
        if (running != version()) {
            open_steps.push_back(fmt::format(
                "the coordinator still runs Ballast {}, so no agent was upgraded; install the "
                "package on its host, and run `sudo ballast update` there",
                running));
            return {};
        }
        TRY(const auto members, parse_cluster_nodes(hosts_["members"].asString()));
        nodes_ = node_identities(members);
        return {};
    }

    void note_host(const Json::Value& host) {
        const auto name = printable(host["name"].asString());
        const auto installed = printable(host["ballast"]["installed"].asString());
        if (!host["joined"].asBool()) {
            return;
        }
        if (installed.empty()) {
            open_steps.push_back(fmt::format(
                "the host service of {} is older than 0.3.0; install the package there, and run "
                "`sudo ballast update` on that host",
                name));
        } else if (installed != version()) {
            open_steps.push_back(fmt::format(
                "host {} has the package of Ballast {}; install {} there, and repeat this command",
                name, installed, version()));
        } else if (host["ballast"]["running"].asString() != version()) {
            open_steps.push_back(fmt::format(
                "the host service of {} has not restarted; run `sudo ballast update` on that host",
                name));
        }
    }

    // A host that does not report its programs may have them where this one has.
    Result<UpgradeRequest> request_for(const NodeIdentity& node) {
        constexpr std::chrono::seconds kAgentStarts{60};
        for (const auto& host : std::as_const(hosts_)["hosts"]) {
            const auto& programs = host["ballast"];
            if (host["address"] == node.address && !programs["installed"].asString().empty()) {
                return UpgradeRequest{.binary = programs["installed"].asString() == version()
                                                    ? programs["agent"].asString()
                                                    : "",
                                      .sha256 = programs["agent_sha256"].asString(),
                                      .timeout = kAgentStarts};
            }
        }
        const auto& own = own_.look();
        if (own.installed != version()) {
            return fail(ErrorKind::not_found,
                        fmt::format("there is no ballast-agent {} beside this program", version()));
        }
        return UpgradeRequest{own.agent, own.agent_sha256, kAgentStarts};
    }

    // An agent that refuses, or cannot be reached, has not changed. Any other failure ends this.
    Result<void> update_agents() {
        const SystemClock clock;
        InterruptWait interrupts;
        for (const auto& node : nodes_) {
            TRY(const auto agents, operator_agents(folder_));
            const auto before = agent_api::ask_nodes(agents, {node}).front();
            TRY(const auto request, request_for(node));
            if ((before && before->versions.agent == version()) || request.binary.empty()) {
                continue;
            }
            had_first_release_ =
                had_first_release_ || (before && before->versions.agent == "0.1.0");
            const auto outcome =
                upgrade_agent({.agents = agents,
                               .clock = clock,
                               .pause = [&](auto time) { return interrupts.wait(time); }},
                              request, node);
            if (outcome) {
                terminal_.write(upgraded_line(terminal_, node.name, *outcome) + "\n");
            } else if (outcome.error().kind == ErrorKind::refused ||
                       outcome.error().kind == ErrorKind::unreachable) {
                open_steps.push_back(fmt::format(
                    "the agent of {} on {} was not upgraded ({}); check that the host has the "
                    "package, and repeat this command",
                    node.name, node.address, printable(outcome.error().message)));
            } else {
                return std::unexpected(in_context(outcome.error(), node.name));
            }
        }
        return {};
    }

    void find_later_steps() {
        if (std::as_const(hosts_)["has_ca_key"] == false) {
            later_steps.emplace_back(
                "the coordinator lacks the CA key, which joining hosts and changing users need; "
                "run `ballast secrets import` where you created the host bundles");
        }
        const auto health = ask_cluster(folder_, {.target = "/v1/health"}).value_or(Json::Value());
        if (std::ranges::any_of(health["findings"], [](const Json::Value& finding) {
                return finding["code"] == "NODE_CONFIG_DIFFERS";
            })) {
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
        if (!had_first_release_) {
            return;
        }
        if (present &&
            std::ranges::any_of(present->document.kafka.listeners, [](const auto& listener) {
                return listener.tls || !listener.authentication.empty();
            })) {
            later_steps.emplace_back(
                "once all agents are upgraded, run `ballast roll`, so that the listeners get the "
                "new rules");
        }
        later_steps.emplace_back("run `ballast backup`, because earlier backups are not protected");
    }

    OwnPrograms own_;
};

int report_update(const ClusterUpdate& update, Terminal& terminal) {
    auto steps = update.open_steps;
    steps.insert(steps.end(), update.later_steps.begin(), update.later_steps.end());
    terminal.result()["complete"] = update.open_steps.empty();
    terminal.result()["steps"] = text_array(steps);
    terminal.write(fmt::format("the cluster {} Ballast {}\n",
                               update.open_steps.empty() ? "runs" : "does not yet run only",
                               version()));
    for (const auto& step : steps) {
        terminal.write(terminal.suggested("next: " + step + "\n"));
    }
    return update.open_steps.empty() ? kExitDone : kExitRefused;
}

Result<int> update_cluster(const ClusterFolder& folder, Terminal& terminal) {
    if (site_of(folder).deployment == Deployment::kubernetes) {
        return fail(
            ErrorKind::refused,
            "in Kubernetes, run `helm upgrade` with the new chart, and then `ballast roll`");
    }
    if (const auto found = find_coordinator(folder); found && !found->stopped.empty()) {
        terminal.write(terminal.suggested(
            "the cluster is stopped; `ballast up` starts it with the installed programs\n"));
        return kExitDone;
    }
    ClusterUpdate update(folder, terminal);
    TRY_VOID(update.run());
    return report_update(update, terminal);
}

Result<int> update_from_here(const ClusterChoice& choice, Terminal& terminal) {
    const auto folder = find_cluster(choice.name, choice.dir);
    const auto name =
        folder && choice.name.empty() ? folder->root.filename().string() : choice.name;
    const auto home = find_home(name, choice.dir);
    if (!home) {
        return folder ? update_cluster(*folder, terminal) : std::unexpected(folder.error());
    }
    const bool is_root = ::geteuid() == 0;
    TRY(const auto site, enter_installed_host(*home));
    if (!is_root &&
        (is_present(std::filesystem::path(kUnits) / unit_name(site.cluster, "host")) ||
         is_present(std::filesystem::path(kUnits) / unit_name(site.cluster, "coordinator")))) {
        return fail(ErrorKind::refused,
                    "systemd runs this host's services; use `sudo ballast update`");
    }
    TRY_VOID(update_this_host(site, terminal));
    if (folder && folder->root != *home) {  // It is the calling user's own directory.
        Result<int> code;
        TRY_VOID(with_privileges([&] {
            code = update_cluster(*folder, terminal);
            return Result<void>();
        }));
        return code;
    }
    if (read_machine_record(*home).value_or(MachineRecord{}).coordinator) {
        return update_cluster({*home}, terminal);
    }
    const std::string step =
        "to upgrade its agents, run `ballast update` on the coordinator's host or on a workstation";
    terminal.result()["complete"] = false;
    terminal.result()["steps"].append(step);
    terminal.write(fmt::format("the services of host {} are current\nnext: {}\n", site.host, step));
    return kExitDone;
}

int run_update(const Reader& /*read*/, const ClusterChoice& choice, Terminal& terminal) {
    terminal.result()["version"] = std::string(version());
    const auto code = update_from_here(choice, terminal);
    return code ? *code : report_error(terminal, code.error());
}

}  // namespace

std::vector<CommandSpec> update_rows() {
    return {{.path = "update",
             .run = run_update,
             .summary = "Move a running cluster to the installed Ballast",
             .text =
                 "Install the new package first, on every host. This command restarts the "
                 "coordinator and the host services, and replaces the agents one at a time. It "
                 "restarts no JVM, and skips whatever already runs this version. It ends with the "
                 "steps that the cluster still needs, such as hosts whose package is old.\nOn a "
                 "host that has neither the coordinator nor an operator's credentials, it only "
                 "restarts the host service.",
             .options = {result_output()},
             .examples = {{"ballast update", "Finish an upgrade of Ballast"}},
             .exit_codes = {{0, "everything that this host can update runs this version"},
                            {1, "a new agent failed, and its node went back to the previous one"},
                            {3, kNoCoordinator},
                            {4, "some programs are still old; the steps are printed"},
                            {5, "a service did not come back in time"}}}};
}

}  // namespace ballast::cli
