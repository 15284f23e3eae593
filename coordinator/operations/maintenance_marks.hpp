// The stored texts by which other code recognizes the maintenance of a host.
#pragma once

namespace ballast::coordinator {

// Goal::step has this value once the end is requested.
inline constexpr const char* kMaintenanceEnds = "end";
// The agents store this, and the host's name, as the reason for the stop.
inline constexpr const char* kMaintenanceReason = "maintenance of host ";

}  // namespace ballast::coordinator
