// Rotates the inter-broker password in three rolling restarts, so that any two nodes always share
// one.
#pragma once

#include "common/cluster/replication_password.hpp"
#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

// Each of these is a stage and its action, which changes the password file.
inline constexpr std::string_view kAcceptNewPassword = "accept-new-password";
inline constexpr std::string_view kUseNewPassword = "use-new-password";
inline constexpr std::string_view kForgetOldPassword = "forget-old-password";
// Its items are the nodes whose JVM started with an earlier file.
inline constexpr std::string_view kFindOutdatedPasswords = "find-outdated-passwords";

// Repeating a step does no harm, and the steps also complete a rotation that was cancelled.
ReplicationPasswords after_password_step(ReplicationPasswords passwords, std::string_view step,
                                         const std::string& fresh);

}  // namespace ballast::coordinator
