#include "coordinator/operations/journal/moved_journal.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "coordinator/operations/journal/operation_json.hpp"

namespace ballast::coordinator {
namespace {

constexpr JsonLimits kJournalLimits{.bytes = std::size_t{16} << 20U};

}  // namespace

Json::Value to_json_value(const KeptOperations& kept) {
    Json::Value out;
    out["epoch"] = Json::UInt64{kept.epoch};
    out["operations"] =
        json_array(kept.operations, [](const auto& operation) { return to_json_value(operation); });
    return out;
}

Result<KeptOperations> read_kept_operations(std::string_view json) {
    TRY(const auto root, parse_json(json, kJournalLimits));
    const JsonView view(root);
    KeptOperations kept;
    TRY(const auto epoch, view.integer("epoch"));
    kept.epoch = static_cast<std::uint64_t>(epoch);
    TRY_VOID(view.objects("operations"));
    for (const auto& operation : root["operations"]) {
        TRY(auto read, read_operation(to_json(operation)));
        kept.operations.push_back(std::move(read));
    }
    return kept;
}

Result<void> take_over(OperationJournal& journal, const KeptOperations& own,
                       const KeptOperations& moved) {
    if (moved.epoch <= own.epoch) {
        return {};
    }
    for (const auto& operation : moved.operations) {
        TRY_VOID(journal.save(operation));
    }
    return journal.save_epoch(moved.epoch);  // last: until then all of it is written again
}

}  // namespace ballast::coordinator
