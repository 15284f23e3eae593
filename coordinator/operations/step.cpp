#include "coordinator/operations/step.hpp"

#include <array>

namespace ballast::coordinator {
namespace {

constexpr std::array<std::string_view, 7> kPhases{"waiting", "stopping", "starting", "catching_up",
                                                  "leading", "moving",   "done"};

}  // namespace

std::string_view to_string(NodePhase phase) {
    return kPhases.at(static_cast<std::size_t>(phase));
}

NodePhase phase_of(Turn turn) {
    return turn == Turn::waiting ? NodePhase::waiting
           : turn == Turn::done  ? NodePhase::done
                                 : NodePhase::stopping;
}

}  // namespace ballast::coordinator
