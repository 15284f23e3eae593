// Whether a node of an attached cluster has returned with the version of its upgrade. Pure.
#pragma once

#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// Records the version as an event. The error says why the upgrade must halt.
Result<void> confirm_kafka_version(Operation& operation, const OperationNode& node,
                                   const Situation& now);

}  // namespace ballast::coordinator
