// Tells `health` about a cluster that others can use without a login, unless that is intended.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

boost::asio::awaitable<void> keep_open_access_notice(UpkeepParts parts);

}  // namespace ballast::coordinator
