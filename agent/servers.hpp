// The agent's three ports: control API (7443, mutual TLS), probes (7080), metrics (9404).
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "agent/api/routes.hpp"
#include "agent/probe_port.hpp"
#include "agent/recovery/finding.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/http/server.hpp"
#include "common/tls/renewal.hpp"
#include "common/web_config/guarded_server.hpp"

namespace ballast::agent {

class Servers {
  public:
    struct Inputs {
        NodeIdentity identity;
        std::filesystem::path web;  // web.yml of the port with metrics; empty: open, in clear
        std::function<void(const std::string&)> log;
        std::function<void(const std::string&)> tell;  // as an event
    };

    // `api` outlives the executor's work.
    Servers(boost::asio::any_io_executor executor, ApiParts& api, Inputs inputs);
    // Ports that should listen and do not, or whose TLS is not as it should be, with the reason.
    std::vector<Finding> warnings() const;

    // Errors: the port of the API is taken, a certificate cannot be used.
    Result<void> listen();
    // If the file is another one, this closes the metrics port with its connections and opens it
    // again.
    void set_web_file(const std::filesystem::path& file);

  private:
    boost::asio::any_io_executor executor_;
    ApiParts& api_;
    Inputs in_;
    std::unique_ptr<http::Server> control_;
    std::unique_ptr<ProbePort> probes_;
    std::unique_ptr<web::GuardedServer> metrics_;
    std::unique_ptr<tls::Renewal> renewal_;
    std::vector<Finding> of_listeners_;

    void open_metrics_port();
};

}  // namespace ballast::agent
