// Kafka's command line tools: which of them `ballast kafka` runs, and what stands for the others.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::cli {

// How a tool is told where the cluster is.
enum class BootstrapPlace : std::uint8_t {
    before,       // --bootstrap-server in front of all else
    after,        // behind its subcommand
    broker_list,  // --broker-list
    properties,   // bootstrap.servers among --producer-props
    first,        // its first argument
    none,         // it reads files
};

struct KafkaTool {
    std::string_view name;           // "topics" of kafka-topics.sh
    std::string_view config_option;  // that names a file with a client's settings; empty: none
    BootstrapPlace place = BootstrapPlace::before;
    std::string_view main_class;
    // Releases are numbers: 309 is Kafka 3.9.
    int since = 0;
    std::string_view older_class = {};  // before `moved_in`
    int moved_in = 0;
};
std::span<const KafkaTool> kafka_tools();

// The tool with the class and options that it has in this version of Kafka. Errors: not_found.
Result<KafkaTool> tool_in_version(KafkaTool tool, std::string_view kafka_version);

// "topics" from "kafka-topics.sh", "bin/kafka-topics" or "topics"; others stay as they are.
std::string tool_name(std::string_view word);

// Errors: refused (it would go past Ballast; with the command to use), invalid (there is none).
Result<const KafkaTool*> find_tool(std::string_view word);

// What the arguments themselves say about the connection.
struct OwnConnection {
    std::string settings_file;  // of --command-config or its like
    std::string bootstrap;      // of a bootstrap.servers=... property
    bool has_address = false;   // in the place where the tool looks for it
    bool has_security = false;  // a security.protocol=... property
};
// Takes the settings file out of the arguments, for with_bootstrap() to put back under the option
// that the tool has for it.
OwnConnection take_own_connection(const KafkaTool& tool, std::vector<std::string>& arguments);

// The arguments with the address, unless they have one, and with the client settings file `login`,
// unless that is empty.
std::vector<std::string> with_bootstrap(const KafkaTool& tool, std::vector<std::string> arguments,
                                        const std::string& bootstrap,
                                        const std::string& login = "");

}  // namespace ballast::cli
