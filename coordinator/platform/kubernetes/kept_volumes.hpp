// Volumes can outlive the ConfigMap NAME-born, and their cluster is not new. So the first mark
// waits until the nodes have said what they run.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <filesystem>
#include <optional>

#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {

// The configuration for the first mark: that of `assumed`, or the one in the directory `chart` with
// the defaults that the nodes have. It has no value while that is not known.
boost::asio::awaitable<std::optional<document::Document>> find_first_document(
    ClusterFiles assumed, std::filesystem::path chart, const Platform::Coordinator& coordinator);

}  // namespace ballast::coordinator
