#include "coordinator/platform/kubernetes/kept_volumes.hpp"

#include <algorithm>

#include "common/document/security_mode.hpp"
#include "common/net/blocking.hpp"
#include "coordinator/platform/kubernetes/birth_mark.hpp"

namespace ballast::coordinator {

boost::asio::awaitable<std::optional<document::Document>> find_first_document(
    ClusterFiles assumed, std::filesystem::path chart, const Platform::Coordinator& coordinator) {
    if (!has_quorum(coordinator.view())) {
        co_return std::nullopt;
    }
    const auto running = co_await coordinator.node_documents();
    if (running.empty()) {
        co_return std::nullopt;
    }
    // A node with an empty volume took the cluster for a new one.
    const auto& oldest = *std::ranges::min_element(running, {}, document::has_current_defaults);
    if (oldest.created == assumed.document.created && oldest.mode == assumed.document.mode) {
        co_return assumed.document;
    }
    assumed.document = oldest;
    const auto read = co_await run_blocking(coordinator.disk, [&] {
        return read_cluster_files(chart, assumed.nodes.cluster, &assumed);
    });
    // Another mode is a change, which must pass the gate.
    co_return read && read->document.mode == oldest.mode ? read->document : oldest;
}

}  // namespace ballast::coordinator
