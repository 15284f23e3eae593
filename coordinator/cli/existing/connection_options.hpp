// The options with which `doctor` and `attach` find a cluster.
#pragma once

#include "coordinator/cli/frame/command.hpp"

namespace ballast::cli {

inline OptionSpec bootstrap_option() {
    return {
        .name = "bootstrap-server",
        .value = value(ValueKind::text, "HOST:PORT"),
        .help =
            "Brokers of the cluster, separated by commas (default: bootstrap.servers in the file)"};
}

inline OptionSpec client_config_option() {
    return {.name = "command-config",
            .value = value(ValueKind::file, "FILE"),
            .help = "Client properties for TLS and SASL, in Java or librdkafka style"};
}

inline OptionSpec controllers_option() {
    return {.name = "controllers",
            .value = value(ValueKind::text, "ID@HOST:PORT"),
            .help =
                "Addresses of dedicated controllers, as in controller.quorum.voters (default: "
                "those that Kafka reports from 3.9 on)"};
}

}  // namespace ballast::cli
