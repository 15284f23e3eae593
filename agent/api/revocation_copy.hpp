// The node's copy of the list of revoked users. It is stored on the node's volume, and a broker's
// JVM reads it from tmpfs (agent/extensions/RevocationList.java). Every node keeps one, so that the
// list outlives the coordinator's state and reaches a broker while the coordinator is down.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "common/agent_api/node_report.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/cluster/revocations.hpp"
#include "common/document/document.hpp"
#include "common/http/router.hpp"

namespace ballast::agent {

// The constructor reads the node's volume. Everything else runs on the event loop.
class RevocationCopy {
  public:
    RevocationCopy(const NodeFolder& folders, const NodeIdentity& node,
                   boost::asio::thread_pool& disk);

    // Returns GET and POST /v1/revocations. This object must outlive them.
    std::vector<http::Route> routes();
    // Makes the routes refuse revoked operator certificates, for each request and each piece of a
    // stream. Their handlers see the name in the certificate's subject.
    std::vector<http::Route> guard(std::vector<http::Route> routes) const;
    bool refuses(const http::Peer& peer) const;
    // Needs the report's state and incarnation.
    void describe(agent_api::NodeReport& report) const;

    // The list is merged into the node's own, unless `replaces` is the digest of that. A full disk
    // does not keep it from the JVM. Errors: io.
    boost::asio::awaitable<Result<void>> take(Revocations list, std::string replaces);
    // Writes what failed before, and what has disappeared from tmpfs. Errors: io.
    boost::asio::awaitable<Result<void>> repair();

    // Call it with the configuration of each start.
    void expect(const document::Document& document);
    // Whether the JVM has a listener on which it can refuse revoked users.
    bool is_needed() const { return has_checked_listener_; }
    // Call it before the JVM starts. Errors: io.
    Result<void> give_to_jvm() const;

    bool has_coordinator = false;  // It is set whenever the coordinator asks for a report.

  private:
    std::filesystem::path file_;
    std::filesystem::path secrets_;
    bool is_broker_;
    boost::asio::thread_pool& disk_;
    std::optional<Revocations> list_;  // A missing or damaged list is not an empty one.
    std::string text_;
    std::string digest_;
    std::string stored_digest_;
    bool has_checked_listener_ = false;
    bool has_own_builder_ = false;

    void hold(Revocations list);
    std::string obstacle(const agent_api::NodeReport& report) const;
    boost::asio::awaitable<http::Response> get() const;
    boost::asio::awaitable<http::Response> post(http::Request request);
};

}  // namespace ballast::agent
