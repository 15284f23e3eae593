#include "coordinator/platform/kubernetes/kept_volumes.hpp"

#include <algorithm>

#include "common/document/security_mode.hpp"
#include "common/net/blocking.hpp"
#include "coordinator/plan/changes/document_change.hpp"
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
    // Another mode and less security are changes, which must pass the gate.
    const auto keeps_security = [&](const document::Document& chosen) {
        return chosen.mode == oldest.mode &&
               !compare_documents(oldest, chosen, {}).is_less_secure();
    };
    if (oldest.created == assumed.document.created && keeps_security(assumed.document)) {
        co_return assumed.document;
    }
    assumed.document = oldest;
    const auto read = co_await run_blocking(coordinator.disk, [&] {
        return read_cluster_files(chart, assumed.nodes.cluster, &assumed);
    });
    co_return read&& keeps_security(read->document) ? read->document : oldest;
}

}  // namespace ballast::coordinator
