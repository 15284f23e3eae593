// A client that comes in as a broker does: by the port where brokers meet, whatever those of
// clients ask for.
#pragma once

#include <string>
#include <string_view>

#include "common/cluster/replication_password.hpp"
#include "common/kafka/producer.hpp"

namespace ballast::kafka {

// An empty password: brokers have none. An empty authority: they meet in clear.
inline ClientSettings broker_client(std::string_view password, const std::string& authority) {
    ClientSettings settings{{"security.protocol", std::string(password.empty() ? "" : "sasl_") +
                                                      (authority.empty() ? "plaintext" : "ssl")}};
    if (!password.empty()) {
        settings.insert({{"sasl.mechanism", "PLAIN"},
                         {"sasl.username", kBrokerUser},
                         {"sasl.password", std::string(password)}});
    }
    if (!authority.empty()) {
        settings["ssl.ca.location"] = authority;
    }
    return settings;
}

}  // namespace ballast::kafka
