// Consents and effects in the requests and responses of the API.
#pragma once

#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/change_set.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast {

// What the members of the request accept. Errors: invalid.
Result<guard::Consent> consent_of(const AdminRequest& request);
// Only for a request that names its user, which is itself the consent to their effects.
void add_own_consent(guard::Consent& consent, const guard::Effects& effects);

// As make_changes(), with the request's consent and the cluster's declarations.
Result<guard::Effects> make_requested_changes(const AdminCluster& cluster, KafkaAdmin& kafka,
                                              const AdminRequest& request, const ChangeSet& changes,
                                              bool is_preview);

// The member `losses` of an alteration.
api::Names losses_in(const guard::Effects& effects);

}  // namespace ballast
