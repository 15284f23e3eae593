// The effects of changes to consumer groups.
#include "common/base/plural.hpp"
#include "coordinator/guard/changes.hpp"

namespace ballast::guard {

Effects effects_of(const OffsetChange& change) {
    if (change.skipped_records == 0) {
        return {};
    }
    return {{.kind = EffectKind::loses_records,
             .object = "group " + change.group,
             .key = "offsets",
             .message = "the group skips " + counted(change.skipped_records, "record")}};
}

Effects effects_of(const GroupDeletion& change) {
    return {{.kind = EffectKind::loses_records,
             .object = "group " + change.group,
             .key = kDeletion,
             .message = "its committed offsets are deleted"}};
}

}  // namespace ballast::guard
