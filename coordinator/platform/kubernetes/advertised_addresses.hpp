// Keeps brokers reachable at the addresses that they advertise, although Helm changes their
// Services long before they restart. A rollback and rendered manifests drop the old ports, so these
// are put back. They are removed once no broker advertises them.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <optional>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

// A client learns the new addresses through a connection to an old one, so the old ports stay until
// every broker has served for this long.
inline constexpr std::chrono::seconds kFormerPortTime{60};

struct AddressFacts {
    const ClusterFiles& present;
    const ClusterView& view;  // This and the book are read only before the first request.
    const OperationBook& book;
};

// Returns a notice if a Service or the NetworkPolicy no longer lets clients reach an address that
// is in use. Errors: as KubernetesApi::ask().
boost::asio::awaitable<Result<std::optional<Notice>>> serve_advertised_addresses(
    KubernetesApi api, AddressFacts facts);

}  // namespace ballast::coordinator
