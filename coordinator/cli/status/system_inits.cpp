#include "coordinator/cli/status/system_inits.hpp"

#include "coordinator/host/client/clean_stop.hpp"
#include "coordinator/platform/local/processes.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {

InitSighting SystemInits::look(const NodeIdentity& node) const {
    if (runs_elsewhere(folder_)) {
        return {.lives = true};  // there, as far as this machine knows
    }
    SystemProcesses processes;
    const auto folder = folder_.node(node.name);
    if (processes.find_init(folder).state != InitFact::State::none) {
        return {.lives = true};
    }
    const auto jvm = processes.find_jvm(folder);
    return {.lost_jvm = jvm ? jvm->process.pid : 0, .stopped = clean_stop_of(folder_)};
}

}  // namespace ballast::cli
