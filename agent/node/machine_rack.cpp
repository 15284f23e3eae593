#include "agent/node/machine_rack.hpp"

#include <json/value.h>

#include "common/base/json.hpp"

namespace ballast::agent {
namespace {

Result<MachineRack> parse_machine_rack(std::string_view text) {
    TRY(const auto root, parse_json(text));
    const JsonView view(root);
    MachineRack rack;
    TRY(rack.label, view.string("label"));
    if (view.has("rack")) {
        TRY(rack.rack, view.string("rack"));
    }
    return rack;
}

}  // namespace

Result<MachineRack> load_machine_rack(const NodeFolder& folders) {
    TRY(const auto text, read_file(folders.machine_rack()));
    auto rack = parse_machine_rack(text);
    return rack ? std::move(rack)
                : std::unexpected(
                      in_context(std::move(rack).error(), folders.machine_rack().string()));
}

Result<void> keep_machine_rack(const NodeFolder& folders, const MachineRack& rack,
                               FileCalls& calls) {
    Json::Value out;
    out["label"] = rack.label;
    if (rack.rack) {
        out["rack"] = *rack.rack;
    }
    return write_file_durably(folders.machine_rack(), to_json(out) + "\n", 0600, calls);
}

}  // namespace ballast::agent
