// The coordinator's journal in a file of its own.
#pragma once

#include <filesystem>
#include <memory>

#include "common/base/result.hpp"
#include "coordinator/operations/journal/operation_journal.hpp"

namespace ballast::coordinator {

// In one SQLite file, made where it is missing, for as long as the object lives for this process
// alone. Errors: refused (code JOURNAL_IN_USE: another coordinator has it), invalid (code
// JOURNAL_DAMAGED; names the file), io.
Result<std::unique_ptr<OperationJournal>> open_journal(const std::filesystem::path& file);

}  // namespace ballast::coordinator
