#include "coordinator/cli/node/node_result.hpp"

namespace ballast::cli {

void record_node(Terminal& terminal, const NodeResult& node) {
    if (!terminal.result().isMember("not_processed")) {
        terminal.result()["not_processed"] = Json::arrayValue;
    }
    auto& entry = terminal.result()["nodes"].append(Json::objectValue);
    entry["name"] = node.name;
    entry["state"] = node.state;
    entry["ok"] = node.ok;
    entry["accepted"] = node.accepted;
    entry["message"] = node.message;
}

}  // namespace ballast::cli
