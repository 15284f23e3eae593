// Any text can be imported or read as declarations, and valid ones are stored without a change.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "common/base/json_values.hpp"
#include "common/base/sealed_text.hpp"
#include "common/document/document.hpp"
#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/import/declaration_import.hpp"
#include "coordinator/import/export_file.hpp"
#include "coordinator/import/strimzi_values.hpp"
#include "coordinator/inventory/inventory_json.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast;
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    ImportedDeclarations imported;
    imported.wants_values = true;
    static_cast<void>(import_declarations(text, "", imported));
    static_cast<void>(values_to_yaml(imported.values));
    static_cast<void>(parse_applied_record(text));
    static_cast<void>(unseal_text(text, "key"));
    static_cast<void>(has_more_json_values(text, 100));
    if (const auto root = parse_export(text)) {
        static_cast<void>(coordinator::inventory_from_json(*root));
    }
    if (const auto declared = document::read_declarations(text, "")) {
        const auto again = document::read_declarations(to_yaml(*declared), "");
        if (!again || !declaration_changes(*declared, *again).empty()) {
            std::abort();
        }
    }
    return 0;
}
