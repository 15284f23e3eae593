#include "agent/node/machine_rack.hpp"

#include "common/agent_api/members.hpp"

namespace ballast::agent {

void members(auto& json, MachineRack& rack) {
    json.required("label", rack.label);
    json.if_any("rack", rack.rack);
}

Result<MachineRack> load_machine_rack(const NodeFolder& folders) {
    TRY(const auto text, read_file(folders.machine_rack()));
    auto rack = agent_api::read_message<MachineRack>(text);
    return rack ? std::move(rack)
                : std::unexpected(
                      in_context(std::move(rack).error(), folders.machine_rack().string()));
}

Result<void> keep_machine_rack(const NodeFolder& folders, const MachineRack& rack,
                               FileCalls& calls) {
    const auto out = agent_api::to_object(rack);
    return write_file_durably(folders.machine_rack(), to_json(out) + "\n", 0600, calls);
}

}  // namespace ballast::agent
