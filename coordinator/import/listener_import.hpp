// Translates the listeners of a server.properties, with their TLS and SASL settings. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "coordinator/import/broker_import.hpp"

namespace ballast {

// The trimmed value; empty where the key is missing.
std::string imported_value(const ImportedProperties& properties, const std::string& key);
// Its items, trimmed and without empty ones.
std::vector<std::string> imported_list(const ImportedProperties& properties, const std::string& key,
                                       char separator = ',');

// Fills in the listeners and what they need, and takes the keys that this replaces out of `broker`.
void import_listeners(ImportedProperties& broker, ImportedCluster& out);

}  // namespace ballast
