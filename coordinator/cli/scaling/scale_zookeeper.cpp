#include "coordinator/cli/scaling/scale_zookeeper.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/agent_api/ensemble.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/roll_commands.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/cli/scaling/balance_requests.hpp"
#include "coordinator/cli/scaling/node_count.hpp"
#include "coordinator/platform/local/node_layout.hpp"

namespace ballast::cli {
namespace {

namespace net = boost::asio;
using zookeeper::Membership;

constexpr std::chrono::seconds kAnswer{20};
constexpr std::chrono::minutes kJoins{5};  // the copy of all data included
constexpr std::chrono::milliseconds kAgain{500};
// What passes: another change, or a server that has not copied all data yet.
constexpr std::array<std::string_view, 5> kPassing{"RECONFIG_IN_PROGRESS", "NEW_CONFIG_NO_QUORUM",
                                                   "BAD_VERSION", "CONNECTION_LOSS",
                                                   "CONNECTION_CLOSED"};

struct Ensemble {
    std::vector<NodeIdentity> servers;  // by id
    agent_api::Agents agents;

    const NodeIdentity& server(int id) const {
        return *std::ranges::find(servers, id, &NodeIdentity::id);
    }
};

Result<Ensemble> read_ensemble(const ClusterFolder& folder) {
    TRY(auto nodes, read_nodes(folder));
    std::erase_if(nodes, [](const NodeIdentity& node) { return node.role != Role::zookeeper; });
    TRY(auto agents, agents_of(folder));
    return Ensemble{.servers = std::move(nodes), .agents = std::move(agents)};
}

net::awaitable<Result<Membership>> ask_change(agent_api::Agents agents, NodeIdentity asked,
                                              zookeeper::MemberStep step, std::int64_t seen) {
    const auto agent = agents(asked);
    co_return co_await agent_api::change_member(*agent, step, seen, kAnswer);
}

net::awaitable<Result<Membership>> ask_members_of(agent_api::Agents agents, NodeIdentity asked) {
    const auto agent = agents(asked);
    co_return co_await agent_api::ask_members(*agent, kAnswer);
}

// Who joins is asked itself; who leaves, the first server, which always stays.
Result<Membership> change(const Ensemble& ensemble, zookeeper::MemberStep step, std::int64_t seen,
                          Terminal& terminal) {
    const auto name = node_name(Role::zookeeper, step.id);
    const auto changed = run_here(
        ask_change(ensemble.agents, ensemble.server(step.votes ? step.id : 1), step, seen));
    if (!changed) {
        return std::unexpected(in_context(changed.error(), name));
    }
    if (!step.confirms) {
        terminal.write(progress_line(terminal, name, Colour::green, step.votes ? "joined" : "left",
                                     fmt::format("the ensemble has {} voters", changed->voters())) +
                       "\n");
    }
    return changed;
}

// Where nothing has to change, what a command that was broken off asked for last may be on its way.
constexpr zookeeper::MemberStep kConfirm{.id = 1, .votes = true, .confirms = true};

// One after the other, until the servers 1 to `count` are the members.
Result<void> change_members(const ClusterFolder& folder, int count, const Deadline& deadline,
                            Terminal& terminal) {
    TRY(const auto ensemble, read_ensemble(folder));
    const SystemClock clock;
    InterruptWait interrupts;
    auto moved = clock.steady();
    bool is_ours = false;  // the last change of the members
    for (;;) {
        auto members = run_here(ask_members_of(ensemble.agents, ensemble.server(1)));
        const auto step = members ? zookeeper::next_member_step(*members, count) : std::nullopt;
        if (members && !step && is_ours) {
            return {};
        }
        const auto changed =
            members ? change(ensemble, step.value_or(kConfirm), members->version, terminal)
                    : members;
        // An agent that may change nothing has nothing on its way.
        if (changed || (!step && changed.error().code == "SUPER_UNKNOWN")) {
            is_ours = true;
            moved = clock.steady();
            continue;
        }
        if (std::ranges::find(kPassing, changed.error().code) == kPassing.end() ||
            clock.steady() - moved > kJoins) {
            return std::unexpected(changed.error());
        }
        if (deadline.has_expired()) {
            return std::unexpected(
                timeout_error(deadline, "the ZooKeeper ensemble to change", kRunAgain));
        }
        if (interrupts.wait(kAgain)) {
            return fail(ErrorKind::refused, "the command was interrupted; run it again to resume");
        }
    }
}

// Brokers that know one server of several would be lost with it.
std::vector<std::string> dependent_brokers(const ClusterFolder& folder) {
    std::vector<std::string> found;
    for (const auto& node : read_nodes(folder).value_or(std::vector<NodeIdentity>{})) {
        if (node.role != Role::kafka) {
            continue;
        }
        const auto servers =
            ask({.dir = folder.root},
                {.target = fmt::format("/v1/nodes/{}/settings/zookeeper.connect", node.name)});
        if (!servers || !(*servers)["value"].asString().contains(',')) {
            found.push_back(node.name);
        }
    }
    return found;
}

int add_servers(const ScaleOptions& options, const ClusterChoice& choice,
                const ClusterFolder& folder, Terminal& terminal) {
    if (const auto joined = change_members(folder, options.count, options.deadline, terminal);
        !joined) {
        return report_error(terminal, joined.error());
    }
    if (const auto told = tell_zookeepers(folder); !told) {
        return report_error(terminal, told.error());
    }
    const auto brokers =
        options.count == 1 ? std::vector<std::string>{} : dependent_brokers(folder);
    if (!brokers.empty()) {
        terminal.write(
            "restarting the brokers one at a time, because their zookeeper.connect lists only one "
            "server:\n");
        return run_roll({.plan = {.role = "all", .nodes = brokers, .max_parallel = 1},
                         .reason = fmt::format("scale zookeeper {}", options.count),
                         .progress_deadline = std::chrono::minutes{10},
                         .wait = true,
                         .deadline = options.deadline},
                        choice, terminal);
    }
    return kExitDone;
}

int remove_servers(const ScaleOptions& options, const ClusterFolder& folder, Terminal& terminal) {
    if (const auto left = change_members(folder, options.count, options.deadline, terminal);
        !left) {
        return report_error(terminal, left.error());
    }
    if (const int code = remove_nodes(NodeCount::of(Role::zookeeper, options), folder, terminal);
        code != kExitDone) {
        return code;
    }
    const auto told = tell_zookeepers(folder);
    return told ? kExitDone : report_error(terminal, told.error());
}

std::string plan(int present, int wanted) {
    if (present == wanted) {
        return fmt::format("the ensemble already has {} servers\n", present);
    }
    const auto first = node_name(Role::zookeeper, std::min(present, wanted) + 1);
    const auto last = node_name(Role::zookeeper, std::max(present, wanted));
    return fmt::format("{} to {} would {} the ensemble, one at a time\n", first, last,
                       wanted > present ? "join" : "leave");
}

}  // namespace

int scale_zookeeper(const ScaleOptions& options, const ClusterChoice& choice,
                    const ClusterFolder& folder, const document::Document& document,
                    Terminal& terminal) {
    const int present = document.zookeeper.replicas;

    if (options.dry_run) {
        terminal.write(plan(present, options.count));
        return kExitDone;
    }
    if (options.count > present) {
        if (const int code = add_nodes(NodeCount::of(Role::zookeeper, options), folder, terminal);
            code != kExitDone) {
            return code;
        }
    }
    // One that was broken off here goes on with the servers that have not joined yet.
    const int code = options.count < present ? remove_servers(options, folder, terminal)
                                             : add_servers(options, choice, folder, terminal);
    if (code == kExitDone) {
        terminal.write(fmt::format("{} ZooKeeper servers form the ensemble\n", options.count));
    }
    return code;
}

}  // namespace ballast::cli
