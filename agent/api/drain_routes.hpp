// Keeps the coordinator's record of drained brokers and original replica orders on the node's
// volume, so that it outlives the coordinator's journal. The agent reads only the brokers' names.
#pragma once

#include <boost/asio/thread_pool.hpp>
#include <filesystem>
#include <string>
#include <vector>
#include "common/agent_api/node_report.hpp"
#include "common/http/router.hpp"

namespace ballast::agent {

// The constructor reads the node's volume. Everything else runs on the event loop.
class DrainRoutes {
  public:
    DrainRoutes(const std::filesystem::path& directory, boost::asio::thread_pool& disk);

    // Returns GET and POST /v1/drains. This object must outlive them.
    std::vector<http::Route> routes();
    void describe(agent_api::NodeReport& report) const;

  private:
    struct Record {
        std::string text = "{}";
        std::string digest;
        std::vector<std::string> brokers;
    };
    std::filesystem::path file_;
    boost::asio::thread_pool& disk_;
    Record record_;

    static Result<Record> parse(std::string text);
    boost::asio::awaitable<http::Response> get() const;
    boost::asio::awaitable<http::Response> post(std::string text);
};

}  // namespace ballast::agent
