#include "coordinator/admin/guarded_request.hpp"

#include <set>
#include <string_view>

#include "common/base/json.hpp"
#include "coordinator/admin/declared/folder_store.hpp"

namespace ballast {

Result<guard::Consent> consent_of(const AdminRequest& request) {
    const JsonView body(request.body);
    TRY(const bool accepts_loss, body.boolean_or("accept_loss", false));
    TRY(const auto effects, body.strings("accept_effects"));
    return guard::Consent{.loss = accepts_loss,
                          .effects = {effects.begin(), effects.end()},
                          .is_session = request.http.peer.is_session};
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

void add_effects(Json::Value& body, const guard::Effects& effects) {
    for (const auto* const list : {"effects", "warnings"}) {
        if (!body.isMember(list)) {
            body[list] = Json::arrayValue;
        }
    }
    std::set<std::string_view> messages;  // Several ACLs can have the same effect.
    for (const auto& effect : effects) {
        auto& entry = body["effects"].append(Json::objectValue);
        entry["id"] = effect.id();
        entry["kind"] = std::string(to_string(effect.kind));
        entry["object"] = effect.object;
        entry["key"] = effect.key;
        entry["message"] = effect.message;
        entry["needs_consent"] = effect.needs_consent();
        if (effect.kind != guard::EffectKind::loses_records &&
            messages.insert(effect.message).second) {
            body["warnings"].append(effect.message);
        }
    }
}

}  // namespace ballast
