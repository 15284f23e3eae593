// Consents and effects in the requests and responses of the API.
#pragma once

#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/change_set.hpp"

namespace ballast {

// What the members `accept_loss` and `accept_effects` accept. Errors: invalid.
Result<guard::Consent> consent_of(const AdminRequest& request);
// Only for a request that names its user, which is itself the consent to their effects.
void add_own_consent(guard::Consent& consent, const guard::Effects& effects);

// As make_changes(), with the request's consent and the cluster's declarations.
Result<guard::Effects> make_requested_changes(const AdminCluster& cluster, KafkaAdmin& kafka,
                                              const AdminRequest& request, const ChangeSet& changes,
                                              bool is_preview);

// Appends to the member `effects`, and the messages of those that lose no records to `warnings`.
void add_effects(Json::Value& body, const guard::Effects& effects);

}  // namespace ballast
