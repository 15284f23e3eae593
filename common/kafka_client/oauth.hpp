// Gets the token for SASL/OAUTHBEARER: from a file, or by the client credentials grant.
#pragma once

#include "common/base/clock.hpp"
#include "common/kafka_client/client_properties.hpp"

namespace ballast::kafka {

struct BearerToken {
    std::string value;
    SteadyTime renew_at{};
};

// Blocks for at most ten seconds. Errors: invalid, unreachable, timed_out, refused.
Result<BearerToken> fetch_bearer_token(const ClientProperties& properties);

// The client's first message (RFC 7628).
std::string bearer_message(const ClientProperties& properties, const std::string& token);

}  // namespace ballast::kafka
