#include "coordinator/admin/users/enforcement.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <optional>
#include <ranges>
#include <string>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/base/clock.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/cluster/revocations.hpp"
#include "common/document/listeners.hpp"
#include "common/document/principals.hpp"
#include "common/kafka/broker_questions.hpp"
#include "common/kafka/describe_quorum.hpp"
#include "common/kafka/exchange.hpp"
#include "common/kafka/metadata.hpp"
#include "common/kafka/scram_users.hpp"
#include "common/net/connect.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/support/log_source.hpp"
#include "coordinator/admin/users/revoked_users.hpp"
#include "coordinator/credentials/user_accounts.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

Result<kafka::Metadata> read_registered_brokers(const AdminCluster& cluster) {
    return ask_any_broker<kafka::Metadata>(
        broker_agents(cluster),
        [](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return kafka::ask_metadata(exchange, {}, limit);
        },
        agent_api::kAnswerLimit);
}

boost::asio::awaitable<Result<boost::system::error_code>> try_port(std::string address, int port) {
    boost::asio::ip::tcp::socket socket(co_await boost::asio::this_coro::executor);
    co_return co_await connect_to(socket, std::move(address), static_cast<std::uint16_t>(port),
                                  std::chrono::seconds{1});
}

// A host that does not answer at all may be cut off, and still serve the clients beside it.
bool refuses_clients(const AdminCluster& cluster, const NodeIdentity& broker) {
    const auto document = cluster.document();
    return document && run_here(try_port(broker.address, clients_listener(document->kafka).port)) ==
                           boost::system::error_code(boost::asio::error::connection_refused);
}

std::vector<RevocationProof> ask_for_proofs(const AdminCluster& cluster) {
    std::vector<NodeIdentity> brokers;
    std::ranges::copy_if(cluster.nodes, std::back_inserter(brokers),
                         [](const NodeIdentity& node) { return node.role == Role::kafka; });
    const auto reports = agent_api::ask_nodes(cluster.agents, brokers);
    std::optional<Result<kafka::Metadata>> metadata;
    std::vector<RevocationProof> proofs;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        if (const auto& report = reports[i]) {
            proofs.push_back({.node = brokers[i].name,
                              .answers = true,
                              .held = report->revocations_held,
                              .obstacle = report->revocations_obstacle.value_or(""),
                              .may_serve = may_serve_clients(report->incarnation, report->state)});
            continue;
        }
        if (!metadata) {
            metadata = read_registered_brokers(cluster);
        }
        const auto is_it = [id = brokers[i].id](const auto& broker) { return broker.id == id; };
        proofs.push_back(
            {.node = brokers[i].name,
             .is_registered = !*metadata || std::ranges::any_of((*metadata)->brokers, is_it),
             .may_serve = !refuses_clients(cluster, brokers[i])});
    }
    return proofs;
}

// It has no value with ZooKeeper. There, a broker reads the users from ZooKeeper for each request,
// so an answer shows that it still gets the changes.
using MetadataOffset = std::optional<std::int64_t>;
boost::asio::awaitable<Result<MetadataOffset>> ask_metadata_offset(AskedBroker& broker,
                                                                   kafka::CallLimit limit) {
    auto& exchange = broker.exchange;
    CO_TRY_VOID(co_await exchange.negotiate(limit));
    if (kafka::level_of(exchange.api_versions().features, kafka::kMetadataVersion) > 0) {
        co_return exchange.api_versions().features_epoch;
    }
    const std::vector<std::string> anybody{"ballast-agent"};
    CO_TRY_VOID(co_await exchange.ask(kafka::ApiKey::describe_user_scram_credentials,
                                      kafka::encode_describe_scram_users(anybody),
                                      kafka::decode_describe_scram_users, limit));
    co_return std::nullopt;
}

MetadataOffset ask_last_committed(AskedBrokers& brokers, AskedBroker* through) {
    const auto answers = brokers.ask_each<kafka::QuorumDescription>(
        {through}, [](AskedBroker& one, kafka::CallLimit limit) {
            return one.exchange.ask(kafka::ApiKey::describe_quorum, kafka::encode_describe_quorum(),
                                    kafka::decode_any_describe_quorum, limit);
        });
    const auto& quorum = answers.front();
    return quorum && quorum->error == 0 && quorum->high_watermark > 0
               ? MetadataOffset(quorum->high_watermark - 1)
               : std::nullopt;
}

bool has_sasl_listener(const document::Document& document) {
    return accepts_tickets_or_tokens(document) ||
           !required_credentials(document).mechanisms.empty();
}

}  // namespace

bool has_mtls_listener(const AdminCluster& cluster) {
    const auto document = cluster.document();
    return document && required_credentials(*document).certificate;
}

void follow_metadata(const AdminCluster& cluster, const std::vector<RevocationProof>& proofs,
                     MetadataProgress& progress) {
    const auto document = cluster.document();
    if (!document) {
        return;
    }
    auto awaited = cluster;
    std::erase_if(awaited.nodes, [&](const NodeIdentity& node) {
        const auto proof = std::ranges::find(proofs, node.name, &RevocationProof::node);
        return proof == proofs.end() || !progress.awaits(*proof);
    });
    if (!has_sasl_listener(*document)) {  // The list alone ends a certificate.
        for (const auto& node : awaited.nodes) {
            progress.applied.insert(node.name);
        }
        return;
    }
    AskedBrokers brokers(broker_agents(awaited), agent_api::kAnswerLimit);
    const auto all = brokers.all();
    const auto offsets = brokers.ask_each<MetadataOffset>(all, ask_metadata_offset);
    const auto offset_of = [&](std::size_t i) { return offsets[i].value_or(std::nullopt); };
    // The broker that has come furthest is the likeliest to reach the quorum's leader.
    if (!progress.mark && !all.empty()) {
        const auto best =
            std::ranges::max(std::views::iota(std::size_t{0}, all.size()), {}, offset_of);
        if (const auto end =
                offset_of(best) ? ask_last_committed(brokers, all[best]) : std::nullopt) {
            progress.mark = std::max(end, offset_of(best));
        }
    }
    // By default, an idle controller writes a record every 500 ms.
    const bool has_next = !document->kafka.config.contains("metadata.max.idle.interval.ms");
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (const auto offset = offset_of(i)) {
            progress.note(all[i]->agent.name, *offset, has_next);
        } else if (offsets[i]) {
            progress.applied.insert(all[i]->agent.name);
        }
    }
}

Result<void> deliver_revocations(const AdminCluster& cluster,
                                 const std::vector<NodeIdentity>& nodes) {
    const auto answers = agent_api::ask_all(cluster.agents, nodes, {.target = "/v1/revocations"},
                                            agent_api::kAnswerLimit);
    Result<void> outcome;
    const auto note_failure = [&](const NodeIdentity& node, Error error) {
        error.message = node.name + ": " + error.message;
        outcome = outcome ? Result<void>(std::unexpected(std::move(error))) : outcome;
    };
    Revocations of_nodes;
    std::vector<NodeIdentity> reached;
    std::vector<std::string> digests;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        if (!answers[i] && answers[i].error().kind != ErrorKind::not_found) {
            note_failure(nodes[i], answers[i].error());
            continue;
        }
        const auto theirs = parse_revocations(answers[i].value_or(""));
        merge_revocations(of_nodes, theirs.value_or(Revocations{}));
        reached.push_back(nodes[i]);
        digests.push_back(theirs ? revocations_digest(*theirs) : "");
    }
    const auto stored = absorb_revocations(cluster, of_nodes, true);
    const auto text = revocations_text(stored ? *stored : read_revocations(cluster.folder));
    const auto sent = agent_api::ask_each<std::string>(
        cluster.agents, reached, [&](agent_api::Agent& agent, std::size_t i) {
            // A node merges the list into its own, unless the request names that one.
            return agent.ask({.method = "POST",
                              .target = "/v1/revocations?replaces=" + (stored ? digests[i] : ""),
                              .body = text,
                              .content_type = "text/plain",
                              .only_reads = true},  // It is safe to repeat.
                             agent_api::kCommandLimit);
        });
    for (std::size_t i = 0; i < reached.size(); ++i) {
        if (!sent[i]) {
            note_failure(reached[i], sent[i].error());
        }
    }
    TRY_VOID(stored);
    return outcome;
}

std::vector<Unenforced> enforce_revocations(const AdminCluster& cluster,
                                            std::chrono::milliseconds limit) {
    const SystemClock clock;
    const auto end = clock.steady() + limit;
    MetadataProgress metadata;
    for (bool is_delivered = false;;) {
        // The proofs show what a failure means.
        is_delivered = is_delivered || deliver_revocations(cluster, cluster.nodes).has_value();
        const auto list = read_revocations(cluster.folder);
        if (!revokes_kafka_users(list) &&
            !(revokes_operator_certificates(list) && has_mtls_listener(cluster))) {
            return {};
        }
        const auto proofs = ask_for_proofs(cluster);
        follow_metadata(cluster, proofs, metadata);
        auto left = find_unenforced(proofs, revocations_digest(list), metadata);
        if (std::ranges::none_of(left, &Unenforced::may_pass) || clock.steady() >= end) {
            return left;
        }
        pause_for(std::chrono::milliseconds{25}, {});
    }
}

}  // namespace ballast
