// The brokers that a cluster has while an operation changes its pools. Pure.
#pragma once

#include <cstdint>

#include "common/document/document.hpp"
#include "coordinator/operations/journal/staged.hpp"

namespace ballast::coordinator {

// In `both`, the new brokers have joined and the old ones have not left yet.
enum class PoolPhase : std::uint8_t { before, both, after };

// Existing pools keep their heaps, because only a rolling restart changes those.
document::Document with_pools(document::Document present, const Goal& goal, PoolPhase phase);

// Whether brokers join first, and others leave afterward.
bool moves_between_pools(const Goal& goal);

}  // namespace ballast::coordinator
