// The support bundle over HTTP, and the table of this directory's routes.
#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <iterator>
#include <mutex>
#include <utility>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/admin/support/agent_log_source.hpp"
#include "coordinator/admin/support/collect_cluster.hpp"
#include "coordinator/admin/support/event_routes.hpp"
#include "coordinator/admin/support/log_level_routes.hpp"
#include "coordinator/admin/temporary_folder.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast {
namespace {

// The archive is built on disk, one file at a time. These limits bound the coordinator's memory and
// the time for which a bundle occupies one of its workers.
constexpr std::size_t kServedNodes = 20;
constexpr std::size_t kServedFileBytes = std::size_t{2} << 20U;
constexpr std::size_t kServedArchiveBytes = std::size_t{8} << 20U;
constexpr int kServedEntries = 5000;
constexpr std::chrono::seconds kServedTime{90};
constexpr const char* kSmallerBundle =
    "name fewer nodes in `nodes`, or run `ballast support`, which has no such limit";

// A handler has the configuration, but not the coordinator's view of the cluster.
Result<Json::Value> answer_for_bundle(const AdminCluster& cluster, const std::string& path) {
    if (path != "/v1/document") {
        return fail(ErrorKind::not_found,
                    "a bundle from the HTTP API omits this; get it with GET " + path);
    }
    TRY(const auto configuration, cluster.document());
    return json_object({{"text", document::to_yaml(configuration)}});
}

// Only the node.json of a node on this host says where its secrets and its software are.
std::vector<NodeIdentity> with_local_paths(const AdminCluster& cluster) {
    const auto local = read_nodes(cluster.folder).value_or(std::vector<NodeIdentity>());
    auto nodes = cluster.nodes;
    for (auto& node : nodes) {
        if (const auto found = std::ranges::find(local, node.name, &NodeIdentity::name);
            found != local.end()) {
            node.secrets_dir = found->secrets_dir;
            node.kafka_home = found->kafka_home;
            node.java_home = found->java_home;
        }
    }
    return nodes;
}

Result<AdminAnswer> post_support_bundle(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::SupportBundleRequest>(request.body));
    const auto& names = *body.nodes;
    const auto members = with_local_paths(cluster);
    TRY(const auto nodes, choose_nodes(members, names));
    if (nodes.size() > kServedNodes) {
        return fail(ErrorKind::refused,
                    fmt::format("the support bundle would cover {} nodes, and the limit is {}; {}",
                                nodes.size(), kServedNodes, kSmallerBundle),
                    "BUNDLE_TOO_LARGE");
    }
    static std::mutex one_at_a_time;
    const std::unique_lock lock(one_at_a_time, std::try_to_lock);
    if (!lock) {
        return fail(
            ErrorKind::refused,
            "the coordinator is collecting another support bundle; retry when it has finished",
            "BUNDLE_IN_PROGRESS");
    }
    const TemporaryFolder temporary;
    if (temporary.path().empty()) {
        return std::unexpected(system_error("cannot create a temporary directory", errno));
    }
    const auto logs = make_buffered_log_source(cluster.agents, "/v1/logs");
    const auto events = make_buffered_log_source(cluster.agents, "/v1/events");
    const SystemClock clock;
    const auto pause = [&clock,
                        end = clock.steady() + kServedTime](std::chrono::milliseconds time) {
        return !pause_for(time, {}) || clock.steady() >= end;
    };
    const BundleOrder order{
        .folder = cluster.folder,
        .nodes = nodes,
        .secrets = read_cluster_secrets(cluster.folder, members),
        .ask = [&](const std::string& path) { return answer_for_bundle(cluster, path); },
        .agents = cluster.agents,
        .logs = *logs,
        .events = *events,
        .pause = pause,
        .stopped = {ErrorKind::timed_out,
                    fmt::format("the support bundle was not complete after {} s; {}",
                                kServedTime.count(), kSmallerBundle),
                    {}},
        .file = temporary.path() / "bundle.tar.gz",
        .tail = kServedFileBytes,
        .entries = kServedEntries};
    TRY(const auto written, write_support_bundle(order));
    std::error_code unknown;
    if (const auto size = std::filesystem::file_size(written.file, unknown);
        !unknown && size > kServedArchiveBytes) {
        return fail(ErrorKind::refused,
                    fmt::format("the support bundle is larger than {} MiB; {}",
                                kServedArchiveBytes >> 20U, kSmallerBundle),
                    "BUNDLE_TOO_LARGE");
    }
    AdminAnswer answer;
    TRY(answer.bytes, read_file(written.file, kServedArchiveBytes));
    answer.event =
        "created a support bundle for " + (names.empty() ? "all nodes" : join(names, ", "));
    return answer;
}

}  // namespace

std::vector<AdminRoute> support_routes() {
    auto bundle =
        admin_route("POST", "/v1/support-bundles", post_support_bundle, "createSupportBundle",
                    "Collects a support bundle with secrets masked and returns it as a .tar.gz "
                    "archive of at most 8 MiB",
                    "", "SupportBundleRequest");
    bundle.api.is_body_optional = true;
    bundle.api.content_type = "application/gzip";
    bundle.api.route.only_reads = true;  // it is a POST because it takes thread dumps
    bundle.api.route.deadline = kServedTime + std::chrono::minutes{1};
    std::vector<AdminRoute> routes{std::move(bundle)};
    for (const auto more : {event_routes, log_level_routes}) {
        std::ranges::move(more(), std::back_inserter(routes));
    }
    return routes;
}

}  // namespace ballast
