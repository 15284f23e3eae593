// node replace: a broker whose disks are lost comes back under its id, and is filled by the others.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <json/value.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/kafka/broker_questions.hpp"
#include "common/kafka/elect_leaders.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/any_broker.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/node/lost_replicas.hpp"
#include "coordinator/cli/node/node_order_command.hpp"
#include "coordinator/cli/node/unclean_election.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/scaling/scale_controllers.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

namespace net = boost::asio;

constexpr std::chrono::seconds kElection{30};
// Kafka responds at this timeout if it missed the result, so it must end before our deadline.
constexpr std::chrono::seconds kElectionInKafka{8};
constexpr std::chrono::seconds kElectionPause{2};
constexpr std::chrono::seconds kListLogs{10};

struct NodeReplaceOptions {
    std::string node;
    bool accept_loss = false;
    std::vector<std::string> also_lost;  // other brokers whose replicas will not come back either
    bool yes = false;                    // do not ask for the cluster's name
    std::chrono::milliseconds timeout{0};
};

struct ReplicaStates {
    kafka::Metadata metadata;
    kafka::EligibleLeaders eligible;
};

net::awaitable<Result<ReplicaStates>> ask_all(kafka::Exchange& exchange, kafka::CallLimit limit) {
    limit.response_bytes = kafka::kMaxMetadataFrame;
    CO_TRY(auto metadata,
           co_await kafka::ask_metadata(exchange, {.all = true, .names = {}}, limit));
    CO_TRY(auto eligible, co_await kafka::ask_eligible_leaders(exchange, metadata, limit));
    co_return ReplicaStates{.metadata = std::move(metadata), .eligible = std::move(eligible)};
}

// A broker with several disks may have lost only one of them.
Result<std::set<std::string>> surviving_logs(const ChosenNodes& chosen) {
    TRY(const auto agents, agents_of(chosen.folder));
    const auto answers =
        agent_api::ask_all(agents, chosen.nodes, {.target = "/v1/partition-logs"}, kListLogs);
    TRY(const auto body, answers.front());
    TRY(const auto root, parse_json(body, {.bytes = kafka::kMaxMetadataFrame}));
    TRY(const auto logs, JsonView(root).strings("logs"));
    return std::set<std::string>(logs.begin(), logs.end());
}

// Of those who lack the last records.
Result<void> elect_others(const ClusterChoice& choice,
                          const std::vector<kafka::TopicPartitions>& partitions) {
    const auto elect =
        // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
        [&](kafka::Exchange& exchange, kafka::CallLimit limit) -> net::awaitable<Result<void>> {
        CO_TRY(
            const auto results,
            co_await exchange.ask(kafka::ApiKey::elect_leaders,
                                  kafka::encode_elect_leaders({.type = kafka::ElectionType::unclean,
                                                               .topics = partitions,
                                                               .timeout = kElectionInKafka}),
                                  kafka::decode_elect_leaders, limit));
        co_return check_elected(results);
    };
    return elect_until_answered([&] { return ask_any_broker<void>(choice, elect, kElection); },
                                [] { return InterruptWait().wait(kElectionPause); });
}

Result<NodeIdentity> find_lost(const ChosenNodes& chosen) {
    const auto& node = chosen.nodes.front();
    if (node.role == Role::controller) {
        return fail(ErrorKind::refused,
                    fmt::format("{0} must be running before it can become a voter; run `ballast "
                                "node start {0}`, then repeat this command",
                                node.name));
    }
    if (node.role != Role::kafka) {
        return fail(ErrorKind::refused,
                    fmt::format("{} does not need to be replaced: a ZooKeeper server with an empty "
                                "disk copies its data from the other servers",
                                node.name));
    }
    TRY(const auto agents, agents_of(chosen.folder));
    if (const auto report = agent_api::ask_nodes(agents, {node}).front(); report && report->ready) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is running and has its data, so there is nothing to replace",
                                node.name));
    }
    return node;
}

// A controller that serves: with an empty disk it has copied all, and starts by itself.
bool lacks_only_its_vote(const ChosenNodes& chosen) {
    const auto& node = chosen.nodes.front();
    const auto agents = agents_of(chosen.folder);
    if (!node.quorum.has_controller(node.id) || !agents) {
        return false;
    }
    const auto report = agent_api::ask_nodes(*agents, {node}).front();
    return report && report->ready;
}

Result<LostReplicas> look(const NodeReplaceOptions& options, const ClusterChoice& choice,
                          const ChosenNodes& chosen, Terminal& terminal) {
    const auto& node = chosen.nodes.front();
    TRY(auto also_lost, lost_broker_ids(options.also_lost));
    TRY(auto states, ask_any_broker<ReplicaStates>(choice, ask_all));
    const auto& metadata = states.metadata;
    if (std::ranges::find(metadata.brokers, node.id, &kafka::Broker::id) !=
        metadata.brokers.end()) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is still registered in the cluster; try again when its session "
                                "has expired, at most 18 s after it stopped",
                                node.name));
    }
    const auto logs = surviving_logs(chosen);
    auto lost = find_lost_replicas(metadata, node.id,
                                   {.eligible = std::move(states.eligible),
                                    .logs = logs.value_or(std::set<std::string>{}),
                                    .also_lost = std::move(also_lost)});
    if (!logs && !lost.empty()) {
        print_warning(terminal, fmt::format("all disks of {} count as lost, because its agent did "
                                            "not list what is left on them: {}",
                                            node.name, logs.error().message));
    }
    return lost;
}

std::string accepting_command(const std::string& node, const std::vector<std::string>& also_lost) {
    auto command = fmt::format("ballast node replace {} --accept-loss", node);
    for (const auto& other : also_lost) {
        command += " --also-lost " + other;
    }
    return command;
}

int refuse_while_offline(const NodeIdentity& node, const LostReplicas& lost,
                         const NodeReplaceOptions& options, Terminal& terminal) {
    std::vector<std::string> offline;
    offline.reserve(lost.away_brokers.size());
    for (const auto id : lost.away_brokers) {
        offline.push_back(node_name(Role::kafka, id));
    }
    const auto names = fmt::format("{}", fmt::join(offline, ", "));
    offline.insert(offline.end(), options.also_lost.begin(), options.also_lost.end());
    terminal.write_error(
        fmt::format("{} was the last in-sync replica of\n{}", node.name, lost_replicas_page(lost)));
    return report_error(
        terminal,
        {ErrorKind::refused,
         fmt::format("offline replicas on {} may have records that {} lost, and electing another "
                     "leader would truncate them",
                     names, node.name),
         {}},
        fmt::format("start {} first; only if that data is lost too: {}", names,
                    accepting_command(node.name, offline)));
}

Result<void> give_up(const ClusterChoice& choice, const ChosenNodes& chosen,
                     const NodeIdentity& node, const LostReplicas& lost, Terminal& terminal) {
    if (!lost.behind.empty()) {
        TRY_VOID(elect_others(choice, lost.behind));
        terminal.write("Out-of-sync replicas were elected as leaders.\n");
    }
    if (lost.alone.empty()) {
        return {};
    }
    if (runs_elsewhere(chosen.folder)) {
        return fail(ErrorKind::refused,
                    fmt::format("partitions with no other replica must be given up on the broker's "
                                "own host; `ballast node show {}` names the file to create there",
                                node.name));
    }
    return write_file_durably(chosen.folder.node(node.name).accepted_loss(), "");
}

int run_node_replace(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const NodeReplaceOptions options{.node = read.argument(),
                                     .accept_loss = read.flag("accept-loss"),
                                     .also_lost = read.texts("also-lost"),
                                     .yes = read.flag("yes"),
                                     .timeout = read.duration("timeout")};
    const auto chosen = find_nodes(choice, {options.node});
    if (chosen && lacks_only_its_vote(*chosen)) {
        return change_votes("add-votes", {chosen->nodes.front().name}, choice, terminal);
    }
    const auto node = chosen ? find_lost(*chosen) : std::unexpected(chosen.error());
    const auto lost =
        node ? look(options, choice, *chosen, terminal) : std::unexpected(node.error());
    if (!lost) {
        return report_error(terminal, lost.error());
    }
    terminal.result()["node"] = node->name;
    terminal.result()["data_loss"] = !lost->empty();
    if (!lost->away.empty()) {
        return refuse_while_offline(*node, *lost, options, terminal);
    }
    if (!lost->empty()) {
        terminal.write_error(fmt::format("{} was the last in-sync replica of\n{}", node->name,
                                         lost_replicas_page(*lost)));
        if (!options.accept_loss) {
            return report_error(
                terminal,
                {ErrorKind::refused,
                 "records would be lost; restore the broker's disk if you can, or accept the loss",
                 {}},
                accepting_command(node->name, options.also_lost));
        }
        if (!options.yes &&
            !terminal.confirm("These records will be lost permanently.", node->cluster)) {
            return report_error(
                terminal,
                {ErrorKind::refused, "the loss was not confirmed, so nothing was changed", {}});
        }
        if (const auto given = give_up(choice, *chosen, *node, *lost, terminal); !given) {
            return report_error(terminal, given.error());
        }
    }
    const int code = run_node_order({.verb = "start",
                                     .nodes = {node->name},
                                     .reason = "its disks were replaced",
                                     .force_after = {},
                                     .wait = true,
                                     .timeout = options.timeout},
                                    choice, terminal);
    if (code == kExitDone && !lost->abandoned.empty()) {
        if (const auto elected = elect_others(choice, lost->abandoned); !elected) {
            return report_error(terminal, elected.error());
        }
    }
    if (code != kExitDone || !node->quorum.has_controller(node->id)) {
        return code;
    }
    return change_votes("add-votes", {node->name}, choice, terminal);
}

CommandSpec node_replace_spec() {
    return {
        .path = "node replace",
        .run = run_node_replace,
        .summary = "Start a broker that lost its disks",
        .text =
            "Starts the broker with empty log directories and its existing broker ID. It then "
            "replicates its partitions from the other brokers.\nIf the broker was the last in-sync "
            "replica of a partition, records are permanently lost. In that case the command lists "
            "the affected partitions and changes nothing. With --accept-loss, an out-of-sync "
            "replica becomes the leader (unclean leader election), and partitions without another "
            "replica start empty. This is refused while another replica is offline, because that "
            "replica may have newer records.",
        .arguments = {{.value = value(ValueKind::node, "NODE"),
                       .help = "A node name, such as kafka-0",
                       .required = true}},
        .options = {{.name = "accept-loss",
                     .value = flag(),
                     .help = "Accept the loss of records that only this broker had"},
                    {.name = "also-lost",
                     .value = value(ValueKind::node, "NODE"),
                     .help = "Another broker whose offline replicas are permanently lost",
                     .repeatable = true},
                    {.name = "yes",
                     .value = flag(),
                     .help = "With --accept-loss, skip the confirmation prompt"},
                    wait_by_default(),
                    timeout("10m", "How long to wait for the broker to become ready"),
                    result_output()},
        .examples = {{"ballast node replace kafka-2",
                      "Rebuild a broker if no records would be lost"},
                     {"ballast node replace kafka-2 --accept-loss",
                      "Rebuild it even if records are lost"}},
        .exit_codes = {{0, "the broker is serving and is replicating its partitions"},
                       {1, "the broker failed to start or does not exist"},
                       {3, "no broker is responding"},
                       {4, "refused: records would be lost, or the broker has not lost its data"},
                       {5, "the broker was not ready before the timeout"}}};
}

}  // namespace

std::vector<CommandSpec> node_replace_rows() {
    return {node_replace_spec()};
}

}  // namespace ballast::cli
