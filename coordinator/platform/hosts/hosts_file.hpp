// hosts.yaml: the machines of a cluster, and which nodes each of them has.
#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"

namespace ballast {

struct Machine {
    std::string name;     // "a"
    std::string address;  // or a host name, as all others reach it
    std::string rack;
    std::vector<std::string> nodes;  // "kafka-0"; empty: dealt out in turn
    int line = 0;
};

struct Machines {
    std::vector<Machine> all;  // in the file's order
    std::string coordinator;   // the machine that has it
};

// hosts:
//   a: {address: kafka-a.example, rack: r1, nodes: [zookeeper-1, kafka-0]}
// coordinator: a
// All problems at once; `file` is only for messages.
std::expected<Machines, std::vector<document::Problem>> read_hosts_file(std::string_view text,
                                                                        const std::string& file);

// The same text, with the coordinator on another machine. Text that is no hosts file stays as it
// is. Fails if the edit would be invalid or would change another value, as through an alias.
Result<std::string> with_coordinator(std::string_view text, const std::string& machine);

// Part of file names and units.
bool is_host_name(std::string_view text);

}  // namespace ballast
