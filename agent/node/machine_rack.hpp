// A broker's rack where its machine says it, by one of its labels: in a file of its own in the
// node's folder. Without that file the document says the rack.
#pragma once

#include <optional>
#include <string>

#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"

namespace ballast::agent {

struct MachineRack {
    std::string label;  // "topology.kubernetes.io/zone"
    // As it was told last; empty text: the machine has no such label. None: it was never told.
    std::optional<std::string> rack;
};

// Errors: not_found: the document says it; io, invalid (names the file).
Result<MachineRack> load_machine_rack(const NodeFolder& folders);
// Durably. Errors: io.
Result<void> keep_machine_rack(const NodeFolder& folders, const MachineRack& rack,
                               FileCalls& calls = system_files());

}  // namespace ballast::agent
