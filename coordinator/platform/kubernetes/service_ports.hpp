// Which ports a listener's Service needs while brokers still advertise an earlier address. The
// chart writes the port of its values, under the listener's name, and that address into an
// annotation. Earlier ports have names that start with "was-", as in the chart's _addresses.tpl.
// Pure.
#pragma once

#include <json/value.h>

#include <span>
#include <string>

#include "common/document/listeners.hpp"

namespace ballast::coordinator {

// Where clients are sent, and where that must lead.
struct ServedAddress {
    std::string type;               // of the listener
    document::Endpoint advertised;  // It is empty for a bootstrap Service without an address.
    int listening = 0;
};

// False for a Service of a chart up to 0.4.0, about which the functions below know nothing.
bool names_its_address(const Json::Value& service);

bool serves(const Json::Value& service, const ServedAddress& address);

// The Service's ports, with one more for each address that needs it and can have it. With
// `may_remove`, the earlier ports that serve none of these addresses are left out.
Json::Value ports_for(const Json::Value& service, std::span<const ServedAddress> addresses,
                      bool may_remove);

}  // namespace ballast::coordinator
