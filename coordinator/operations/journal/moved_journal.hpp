// A journal on its way to another machine, as JSON: GET /v1/journal, and a file in the folder of
// the coordinator that takes it over.
#pragma once

#include <json/forwards.h>

#include <string_view>

#include "common/base/result.hpp"
#include "coordinator/operations/journal/operation_journal.hpp"

namespace ballast::coordinator {

// In the coordinator's folder.
inline constexpr const char* kMovedJournal = "operations.json";

Json::Value to_json_value(const KeptOperations& kept);
// Errors: invalid.
Result<KeptOperations> read_kept_operations(std::string_view json);

// Writes `moved` into a journal that has `own`, unless that is as new: an archive may be installed
// again, long after its journal went on here. May be repeated after a crash at any step. Errors: of
// the journal.
Result<void> take_over(OperationJournal& journal, const KeptOperations& own,
                       const KeptOperations& moved);

}  // namespace ballast::coordinator
