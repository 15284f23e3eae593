// What a roll is asked to do, as the members of a request and of the journal.
// The same in requests, answers and the journal.
#pragma once

#include <json/forwards.h>

#include <cstddef>
#include <optional>

#include "common/base/result.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"

namespace ballast::coordinator {

constexpr int kMostParallel = 1000;
constexpr int kMostSpare = 100;
constexpr std::size_t kMostNodes = 2000;

// Of an object that may have more members than these; each may be missing, none may be null.
// Errors: invalid, with the member's pointer.
Result<RollOptions> read_roll_options(const Json::Value& object);
void put_roll_options(const RollOptions& options, Json::Value& object);

}  // namespace ballast::coordinator
