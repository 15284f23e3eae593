#include "coordinator/cli/config/diff_page.hpp"

#include <json/value.h>

#include "coordinator/cli/config/declaration_apply.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast::cli {

Preview change_preview(const Json::Value& diff) {
    auto preview = preview_from_json(diff["preview"]);
    if (diff["changes"].empty()) {
        return preview;
    }
    // The coordinator has not seen the rows of the declarations.
    if (preview.tables.empty()) {
        preview.tables.emplace_back();
        preview.summary.clear();
        preview.changes_nothing = false;
    }
    preview.tables.front() = change_table(diff["changes"]);
    return preview;
}

std::string diff_page(const Json::Value& diff, const Preview& preview, const Terminal& terminal) {
    const auto planned = declaration_lines(diff["declarations"], true);
    if (diff["changes"].empty()) {
        return (comparison_code(diff["declarations"]) == kExitDone ? "no changes\n" : "") + planned;
    }
    return terminal.suggested(preview_page(preview, terminal) + planned);
}

}  // namespace ballast::cli
