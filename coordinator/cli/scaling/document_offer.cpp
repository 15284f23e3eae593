#include "coordinator/cli/scaling/document_offer.hpp"

#include <chrono>

#include "common/net/run_here.hpp"
#include "coordinator/admin/agents.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kOffer{5};

// Its agent's connection ends with the event loop.
boost::asio::awaitable<Result<void>> offer(agent_api::Agents agents, NodeIdentity node,
                                           std::string document) {
    const auto agent = agents(node);
    co_return co_await agent_api::offer_document(*agent, {}, std::move(document), kOffer);
}

}  // namespace

void offer_document(const ClusterFolder& folder) {
    const auto agents = agents_of(folder);
    const auto nodes = read_nodes(folder);
    const auto document = read_cluster_document(folder);
    if (!agents || !nodes || !document) {
        return;
    }
    const auto text = document::to_yaml(*document);
    for (const auto& node : *nodes) {
        (void)run_here(offer(*agents, node, text));
    }
}

}  // namespace ballast::cli
