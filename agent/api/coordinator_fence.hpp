// Keeps a replaced or outdated coordinator from changing this node.
#pragma once

#include <boost/asio/thread_pool.hpp>
#include <vector>
#include "common/agent_api/node_report.hpp"
#include "common/cluster/desired_state.hpp"
#include "common/http/router.hpp"

namespace ballast::agent {

// The constructor reads the node's volume. Everything else runs on the event loop.
class CoordinatorFence {
  public:
    CoordinatorFence(NodeFolder folders, boost::asio::thread_pool& disk, const Clock& clock);

    // Adds GET and POST /v1/desired-state, and makes all routes refuse changes from a coordinator
    // with a lower placement than the highest that was seen. This object must outlive the routes.
    std::vector<http::Route> guard(std::vector<http::Route> routes);
    void describe(agent_api::NodeReport& report) const;

  private:
    NodeFolder folders_;
    boost::asio::thread_pool& disk_;
    const Clock& clock_;
    CoordinatorPlacement placement_;
    std::int64_t stored_placement_;
    bool is_storing_ = false;
    int generation_ = 0;
    std::string revision_;
    std::string fenced_address_;
    SteadyTime fenced_at_;

    boost::asio::awaitable<http::Response> serve(http::Handler handler, bool only_reads,
                                                 http::Request request);
    boost::asio::awaitable<void> keep_placement();
    boost::asio::awaitable<http::Response> get_state();
    boost::asio::awaitable<http::Response> post_state(http::Request request);
};

}  // namespace ballast::agent
