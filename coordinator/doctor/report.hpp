// The report of `ballast doctor` as JSON. Pure.
#pragma once

#include <json/value.h>
#include "coordinator/doctor/audit.hpp"

namespace ballast::coordinator {

Json::Value doctor_report(const AuditFacts& facts);

}  // namespace ballast::coordinator
