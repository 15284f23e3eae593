// The stored values by which other code recognizes the state of a host's maintenance.
#pragma once

namespace ballast::coordinator {

// Goal::step has this value once the end is requested.
inline constexpr const char* kMaintenanceEnds = "end";
// While its current stage waits with this code, other operations may run beside it.
inline constexpr const char* kMaintenanceStalled = "MAINTENANCE_STALLED";

}  // namespace ballast::coordinator
