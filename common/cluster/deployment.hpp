// Where a cluster runs, and what an operator does there to solve a problem. A message takes its
// advice from here, so that it never names a command that the platform refuses.
#pragma once

#include <cstdint>
#include <string>

namespace ballast {

enum class Deployment : std::uint8_t { local, hosts, kubernetes, attached };

enum class Remedy : std::uint8_t {
    create_nodes,
    start_node,
    restart_service,  // with a new ballast-init, environment and limits
    apply_correction,
    change_with_downtime,
    choose_java,
    choose_kafka,
    renew_certificate,
};

// Returns a clause without a capital letter or a full stop.
std::string remedy(Deployment deployment, Remedy wanted);

}  // namespace ballast
