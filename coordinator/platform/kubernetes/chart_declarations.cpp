#include "coordinator/platform/kubernetes/chart_declarations.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/document/protocol_version.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/platform/kubernetes/chart_consent.hpp"
#include "coordinator/platform/kubernetes/config_map_inventories.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast::coordinator {
namespace {

// These keys of NAME-born outlive the record's own ConfigMap, which gets another UID if it is
// restored or created again.
constexpr const char* kAppliedValues = "applied-values";
constexpr const char* kRecordUid = "inventories-uid";

}  // namespace

bool is_chart_accepted(std::span<const Notice> notices, const document::Document& present,
                       const document::Document& wanted, const ClusterView& view,
                       const ChartOrigin& origin, const OperationBook& book) {
    return std::ranges::all_of(notices, [&](const Notice& notice) {
        if (notice.outlook != Notice::Outlook::scheduled) {
            return notice.outlook == Notice::Outlook::none;
        }
        const auto next = document::with_protocol_kept(present, wanted);
        const auto change = compare_documents(present, next, view);
        const ChartConsent consent(origin, book, OperationKind::apply,
                                   join(document::differences(present, next), "; "),
                                   foreseen_risks(change));
        return change.refused.empty() && !consent.missing();
    });
}

Result<std::string> ChartDeclarations::record_uid() const {
    TRY(const auto object, run_here(api_.find(kConfigMaps, inventories_of(cluster_))));
    return object["metadata"]["uid"].asString();
}

Result<void> ChartDeclarations::follow(const ChartReader& chart, bool is_born, bool is_accepted,
                                       const Platform::Coordinator& coordinator) {
    if (chart.digest() != stored_) {
        TRY(const auto mark, run_here(api_.find(kConfigMaps, mark_of(cluster_))));
        const auto& data = mark["data"];
        const bool is_known = data.isMember(kAppliedValues);
        auto values = ChartValues::changed;
        if (stored_.empty() && data[kAppliedValues] == chart.digest()) {
            values = ChartValues::unchanged;
        } else if (stored_.empty() && !is_known && is_born) {
            values = ChartValues::from_earlier_release;
        }
        // This thread also writes the journal, so it does not wait for a running pass.
        if ((values != ChartValues::unchanged && !is_accepted) ||
            is_locked(folder_.root / kDeclarationsLock)) {
            return {};
        }
        TRY(const auto uid, record_uid());
        if (is_known && data[kRecordUid] != uid) {
            TRY_VOID(note_restored_declarations(folder_));
        }
        TRY_VOID(coordinator.store_declarations(chart.files()->document.declared, values));
        stored_ = chart.digest();
    }
    if (is_born) {
        Json::Value data;
        data[kAppliedValues] = stored_;
        TRY(data[kRecordUid], record_uid());
        TRY_VOID(run_here(patch_mark(api_, cluster_, std::move(data))));
        recorded_ = stored_;
    }
    return {};
}

}  // namespace ballast::coordinator
