#include "agent/start/recovery_question.hpp"

#include <json/value.h>

#include <algorithm>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <utility>

#include "agent/node/metadata_volume.hpp"
#include "common/base/clock.hpp"
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/http/client.hpp"
#include "common/net/answers_within.hpp"
#include "common/net/await.hpp"
#include "common/net/blocking.hpp"
#include "common/tls/node_files.hpp"

namespace ballast::agent {
namespace {

using agent_api::LogPosition;

constexpr std::chrono::seconds kRecoveryAnswer{2};
constexpr std::chrono::milliseconds kAskWitnessAgain{100};
constexpr std::size_t kMostRecoveryWitnesses = 12;

struct KnownRecoveries {
    LogPosition reported = {};
    LogPosition unconfirmed = {};
};

struct RecoveryWitnesses {
    std::vector<http::Endpoint> endpoints;
    tls::Context context;
};

Result<RecoveryWitnesses> find_recovery_witnesses(const PreparationInputs& inputs,
                                                  const std::string& coordinator) {
    TRY(auto context, tls::client_context(tls::files_of(inputs.folders)));
    const auto cluster = parse_cluster_nodes(read_file(inputs.folders.nodes()).value_or(""))
                             .value_or(ClusterNodes{});
    std::vector<http::Endpoint> endpoints;
    if (!coordinator.empty()) {
        endpoints.push_back({coordinator, ports::kCoordinatorTls});
    }
    const auto& quorum = inputs.identity.quorum;
    std::set<int> asked{inputs.identity.id};
    for (const auto& peers : {quorum.controllers, quorum.brokers, cluster.of_role(Role::kafka)}) {
        for (const auto& peer : peers) {
            const auto listed = std::ranges::find_if(cluster.nodes, [&](const ClusterNode& node) {
                return node.role != Role::zookeeper && node.id == peer.id;
            });
            if (endpoints.size() < kMostRecoveryWitnesses && asked.insert(peer.id).second) {
                endpoints.push_back(
                    {peer.address,
                     (listed == cluster.nodes.end() ? AgentPorts{} : listed->ports).control});
            }
        }
    }
    return RecoveryWitnesses{std::move(endpoints), std::move(context)};
}

boost::asio::awaitable<Result<KnownRecoveries>> ask_recovery_witness(http::Endpoint witness,
                                                                     tls::Context context) {
    CO_TRY(const auto response,
           co_await http::request(std::move(witness), std::move(context),
                                  {.target = agent_api::kQuorumRecoveryPath}, kRecoveryAnswer));
    CO_TRY(const auto body, parse_json(response.body));
    CO_TRY(const auto reported, agent_api::read_log_position(body));
    co_return KnownRecoveries{
        reported, agent_api::read_log_position(body["unconfirmed"]).value_or(LogPosition{})};
}

// After a power failure, the other agents start at about the same time as this one.
boost::asio::awaitable<Result<KnownRecoveries>> await_recovery_witness(http::Endpoint witness,
                                                                       tls::Context context,
                                                                       SteadyTime until) {
    boost::asio::steady_timer pause(co_await boost::asio::this_coro::executor);
    for (;;) {
        auto answer = co_await ask_recovery_witness(witness, context);
        pause.expires_after(kAskWitnessAgain);
        if (answer || answer.error().kind != ErrorKind::unreachable || pause.expiry() >= until) {
            co_return answer;
        }
        (void)co_await pause.async_wait(kAwait);
    }
}

// On one host, the other nodes' records are there even while their agents are not.
LogPosition latest_recovery_on_this_host(const NodeFolder& own) {
    LogPosition latest;
    std::error_code error;
    for (std::filesystem::directory_iterator node(own.root.parent_path(), error), end;
         !error && node != end; node.increment(error)) {
        const auto name = node->path().filename().string();
        if (name.starts_with("kafka-") || name.starts_with("controller-")) {
            latest = std::max(latest, recorded_recovery({node->path()}));
        }
    }
    return latest;
}

boost::asio::awaitable<KnownRecoveries> ask_latest_recovery(RecoveryWitnesses witnesses) {
    const auto deadline = SystemClock().steady() + kRecoveryAnswer;
    auto questions = to_vector(witnesses.endpoints, [&](const auto& witness) {
        return await_recovery_witness(witness, witnesses.context, deadline);
    });
    const auto answers = co_await answers_within(std::move(questions), deadline);
    KnownRecoveries latest;
    for (const auto& answer : answers) {
        if (answer && *answer) {
            latest = {std::max(latest.reported, (*answer)->reported),
                      std::max(latest.unconfirmed, (*answer)->unconfirmed)};
        }
    }
    co_return latest;
}

}  // namespace

boost::asio::awaitable<Result<void>> check_quorum_recovery(const StartSequence& sequence) {
    const auto& inputs = sequence.inputs;
    if (inputs.identity.role == Role::zookeeper || !inputs.identity.quorum.is_used()) {
        co_return Result<void>{};
    }
    KnownRecoveries known;
    if (inputs.identity.deployment == Deployment::local) {
        known.reported = co_await run_blocking(
            sequence.disk, [&] { return latest_recovery_on_this_host(inputs.folders); });
    } else if (!inputs.identity.birth) {
        auto witnesses = co_await run_blocking(
            sequence.disk, [&] { return find_recovery_witnesses(inputs, sequence.coordinator); });
        if (witnesses) {
            known = co_await ask_latest_recovery(*std::move(witnesses));
        }
    }
    co_return co_await run_blocking(sequence.disk, [&]() -> Result<void> {
        // Without a volume, the node still uses ZooKeeper, or the preparation reports the problem.
        const auto volume = MetadataVolume::of(inputs.folders, inputs.identity);
        if (!volume) {
            return {};
        }
        TRY_VOID(volume->check_start(known.reported));
        return volume->check_unconfirmed(known.unconfirmed);
    });
}

}  // namespace ballast::agent
