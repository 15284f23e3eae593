#include "coordinator/admin/guarded_request.hpp"

#include <set>
#include <string_view>

#include "common/base/json.hpp"
#include "coordinator/admin/declared/folder_store.hpp"

namespace ballast {

Result<guard::Consent> consent_of(const AdminRequest& request) {
    TRY(auto consent, guard::read_consent(request.body));
    consent.irreversible = consent.irreversible || consent.loss;  // These routes document that.
    consent.is_session = request.http.peer.is_session;
    return consent;
}

void add_own_consent(guard::Consent& consent, const guard::Effects& effects) {
    for (const auto& effect : effects) {
        consent.effects.insert(effect.id());
    }
}

Result<guard::Effects> make_requested_changes(const AdminCluster& cluster, KafkaAdmin& kafka,
                                              const AdminRequest& request, const ChangeSet& changes,
                                              bool is_preview) {
    TRY(const auto consent, consent_of(request));
    return make_changes(
        kafka,
        Overrides(open_used_declarations(cluster, is_preview ? StoreUse::reads : StoreUse::changes,
                                         !changes.acls.empty())),
        changes, consent, is_preview);
}

api::Names losses_in(const guard::Effects& effects) {
    api::Names losses;
    for (const auto& effect : effects) {
        if (effect.kind == guard::EffectKind::loses_records) {
            losses.push_back(effect.key + ": " + effect.message);
        }
    }
    return losses;
}

}  // namespace ballast
