// No request of Kafka returns a broker's version, but its answers reveal the minor version.
#pragma once

#include "common/kafka/exchange.hpp"

namespace ballast::coordinator {

// Returns "3.9", or an empty string for a release that is newer than Ballast knows. The exchange
// has negotiated. Errors: those of the exchange; refused, if the login lacks DescribeConfigs.
boost::asio::awaitable<Result<std::string>> read_broker_version(kafka::Exchange& exchange,
                                                                std::int32_t id,
                                                                kafka::CallLimit limit);

}  // namespace ballast::coordinator
