// An operation as JSON: one row of the journal, and the greater part of what the API says of it.
#pragma once

#include <json/forwards.h>

#include <string_view>

#include "common/base/result.hpp"
#include "coordinator/operations/operation.hpp"

namespace ballast::coordinator {

Json::Value to_json_value(const Operation& operation);
// Errors: invalid, with the member's pointer.
Result<Operation> read_operation(std::string_view json);

}  // namespace ballast::coordinator
