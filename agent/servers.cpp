#include "agent/servers.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <utility>

#include "agent/start/peer_revocations.hpp"
#include "agent/watch/certificate_fetch.hpp"
#include "agent/watch/listener_renewal.hpp"
#include "common/tls/chain_expiry.hpp"
#include "common/tls/node_files.hpp"

namespace ballast::agent {

Servers::Servers(boost::asio::any_io_executor executor, ApiParts& api, Inputs inputs)
    : executor_(std::move(executor)), api_(api), in_(std::move(inputs)) {}

Result<void> Servers::listen() {
    const auto files = tls::files_of(api_.folders);
    TRY(const auto context, tls::server_context(files));
    control_ = std::make_unique<http::Server>(
        executor_, std::make_shared<http::Router>(make_routes(api_)), context);
    TRY_VOID(control_->listen(in_.identity.address, in_.identity.ports.control));
    renewal_ = std::make_unique<tls::Renewal>(
        tls::Renewal::Parts{.executor = executor_,
                            .disk = api_.log_readers,
                            .files = files,
                            .contexts = {{context, [files] { return tls::server_context(files); }}},
                            .log = in_.log});
    boost::asio::co_spawn(executor_,
                          follow_certificate({.folders = api_.folders,
                                              .identity = in_.identity,
                                              .disk = api_.log_readers,
                                              .serves = [this] { return api_.node.served(); },
                                              .tell = in_.tell,
                                              .warnings = of_listeners_,
                                              .expiries = api_.listener_certificates}),
                          boost::asio::detached);
    if (in_.identity.deployment == Deployment::kubernetes) {
        boost::asio::co_spawn(executor_,
                              fetch_renewed_certificates({.folders = api_.folders,
                                                          .node = in_.identity.name,
                                                          .disk = api_.log_readers,
                                                          .log = in_.log}),
                              boost::asio::detached);
    }
    boost::asio::co_spawn(executor_, follow_revocations(api_, in_.log), boost::asio::detached);
    probes_ = std::make_unique<ProbePort>(executor_, make_probe_routes(api_), in_.log);
    probes_->listen(in_.identity.address, in_.identity.ports.probes);
    open_metrics_port();
    return {};
}

void Servers::set_web_file(const std::filesystem::path& file) {
    if (std::exchange(in_.web, file) != file && metrics_) {
        open_metrics_port();
    }
}

void Servers::open_metrics_port() {
    metrics_ = std::make_unique<web::GuardedServer>(
        executor_, api_.log_readers,  // passwords take long, and must not hold up the journal
        web::GuardedServer::Inputs{.file = in_.web,
                                   .routes = make_metrics_routes(api_),
                                   .options = open_port_options(),
                                   .log = in_.log});
    metrics_->listen(in_.identity.address, in_.identity.ports.metrics);
}

std::vector<Finding> Servers::warnings() const {
    auto found = of_listeners_;
    if (probes_ && !probes_->why_closed().empty()) {
        found.push_back({.code = "PROBES_CLOSED",
                         .reason = "the node's liveness and readiness probes are unavailable: " +
                                   probes_->why_closed(),
                         .next_step = "stop the process that uses the port (ss -ltnp, as root); "
                                      "the agent retries automatically"});
    }
    if (metrics_ && !metrics_->why_closed().empty()) {
        found.push_back(
            {.code = "METRICS_CLOSED",
             .reason = "the node's metrics cannot be scraped: " + metrics_->why_closed(),
             .next_step =
                 "fix the problem that the reason describes; the agent retries automatically"});
    }
    const auto now = api_.clock.wall();
    if (const auto expiry = metrics_ ? metrics_->certificate_expiry() : std::nullopt;
        expiry && tls::expiry_stage(*expiry, now) != tls::ExpiryStage::valid) {
        found.push_back({.code = "METRICS_CERTIFICATE_EXPIRING",
                         .reason = tls::describe_expiry(*expiry, "the metrics port", now),
                         .next_step = "replace the certificate and the key that " +
                                      in_.web.string() +
                                      " names; the agent loads them without a restart"});
    }
    return found;
}

}  // namespace ballast::agent
