// Which brokers get dynamic settings next: the one that tries them, or all. Pure.
#pragma once

#include "coordinator/operations/settings/new_settings.hpp"

namespace ballast::coordinator {

Batch all_waiting(const Operation& operation);

// From here on, the settings may be cluster-wide, and the overrides that they replace must go.
void begin_spread(SettingsRollout& rollout);

}  // namespace ballast::coordinator
