// The effects of changes to consumer groups.
#include "common/base/plural.hpp"
#include "common/base/setting_value.hpp"
#include "coordinator/guard/changes.hpp"
#include "coordinator/guard/risky_settings.hpp"

namespace ballast::guard {

Effects effects_of(const OffsetChange& change) {
    if (change.skipped_records == 0) {
        return {};
    }
    return {{.kind = EffectKind::loses_records,
             .object = "group " + change.group,
             .key = "offsets",
             .message = "the group skips " + counted(change.skipped_records, "record"),
             .is_intended = true}};
}

Effects effects_of(const GroupChange& change) {
    Effects effects;
    for (const auto& [name, from, to, fallback] : change.settings) {
        if (const auto risk = setting_risk(name, from, to); !risk.empty()) {
            effects.push_back({.kind = EffectKind::loses_records,
                               .object = "group " + change.group,
                               .key = name,
                               .from = canonical_setting(from),
                               .to = canonical_setting(to.value_or(document::kConfirmsDefault)),
                               .message = (to ? "" : "with the broker default, it may be that ") +
                                          std::string(risk)});
        }
    }
    return effects;
}

Effects effects_of(const GroupDeletion& change) {
    return {{.kind = EffectKind::loses_records,
             .object = "group " + change.group,
             .key = kDeletion,
             .message = "its committed offsets are deleted",
             .is_intended = true}};
}

}  // namespace ballast::guard
