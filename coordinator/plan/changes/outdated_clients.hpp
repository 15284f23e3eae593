// The clients that stop working when their brokers go from Kafka 3 to Kafka 4. Pure.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "coordinator/model/client_software.hpp"

namespace ballast::coordinator {

bool is_upgrade_to_kafka_4(const document::Document& from, const document::Document& to);

// One sentence for each library and harm, with its remedy.
std::vector<std::string> clients_cut_off_by(const document::Document& to,
                                            std::span<const ConnectedClient> connected,
                                            std::span<const DeprecatedRequest> requests);

// Kafka 4 rejects the SCRAM logins of some clients of these listeners.
std::vector<std::string> listeners_with_old_clients(std::span<const ConnectedClient> connected);

}  // namespace ballast::coordinator
