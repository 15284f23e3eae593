#include "coordinator/cli/node/node_result.hpp"

namespace ballast::cli {

void record_node(Terminal& terminal, const NodeResult& node) {
    auto& entry = terminal.result()["nodes"].append(Json::objectValue);
    entry["name"] = node.name;
    entry["state"] = node.state;
    entry["ok"] = node.ok;
    entry["accepted"] = node.accepted;
    entry["message"] = node.message;
}

}  // namespace ballast::cli
