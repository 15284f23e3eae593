// Agents get the list of revoked users from each other, because the coordinator may be down when a
// broker returns or gets an empty volume.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <functional>
#include <string>

#include "agent/api/routes.hpp"
#include "agent/start/start_sequence.hpp"
#include "common/base/result.hpp"

namespace ballast::agent {

// Merges the lists of all nodes that answer within two seconds, and writes the result for the JVM
// that is about to start. Errors: those of document_of(), io.
boost::asio::awaitable<Result<void>> bring_revocations(const StartSequence& sequence);

// Repairs the node's copy every few seconds. While no coordinator calls, it also asks one other
// node each time. It runs for as long as the event loop.
boost::asio::awaitable<void> follow_revocations(ApiParts& api,
                                                std::function<void(const std::string&)> log);

}  // namespace ballast::agent
