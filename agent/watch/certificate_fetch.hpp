// A pod copies its certificate from the Secret only when it is created, so its agent fetches the
// renewed ones from the coordinator. They are for the same key, and no secret travels.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <string>

#include "common/cluster/node_folder.hpp"

namespace ballast::agent {

struct CertificateFetch {
    NodeFolder folders;
    std::string node;
    boost::asio::thread_pool& disk;
    std::function<void(const std::string&)> log;
};

// Runs for as long as the event loop.
boost::asio::awaitable<void> fetch_renewed_certificates(CertificateFetch parts);

}  // namespace ballast::agent
