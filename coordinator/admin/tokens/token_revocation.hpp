// Ends the access of an administrator or a program: its token, certificates and sessions.
#pragma once

#include <string>

#include "coordinator/admin/admin_route.hpp"

namespace ballast {

// The member of Request::parameters that has the whole subject of the caller's certificate.
inline constexpr const char* kCallerSubject = "#subject";

// The handler of DELETE /v1/tokens/{name}, for a valid name.
Result<AdminAnswer> end_access(const AdminCluster& cluster, const AdminRequest& request);

// Removes revoked tokens from their file, and replaces a revoked default token. This finishes a
// revocation after a crash or a restore. The caller holds lock_state(). Errors: io.
Result<void> discard_revoked_tokens(const ClusterFolder& folder);

// The subject for a certificate that the caller asks for. A request may have waited while its
// caller was revoked, so whoever issues a credential asks this under lock_state().
// Errors: refused (the caller is revoked), io.
Result<std::string> subject_of_caller(const ClusterFolder& folder, const http::Request& request);

// Records a password or key that the answer of the route `id` contains, and makes it an event.
void note_handout(const AdminCluster& cluster, std::string_view id, const AdminRequest& request,
                  AdminAnswer& answer);

}  // namespace ballast
