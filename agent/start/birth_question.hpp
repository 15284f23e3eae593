// Whether a node without data begins a new ensemble or quorum, or joins one that has served:
// nothing on its machine outlives a disk, so the coordinator hears all the others.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <optional>
#include <string>

#include "agent/node/preparation.hpp"

namespace ballast::agent {

// Sets `birth` to false where the ensemble was born before. A verdict: to wait, for nobody knows.
boost::asio::awaitable<std::optional<StartVerdict>> settle_birth(PreparationInputs& inputs,
                                                                 const std::string& coordinator);

}  // namespace ballast::agent
