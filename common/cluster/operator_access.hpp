// Whose an operator certificate is, and whether that access has ended. Pure.
//
// Problem: agents know no tokens, and clocks differ, but a certificate must end with its token.
// Invariant: its common name, the subject, says which token it belongs to, and revoking the token
// puts that subject on the list of revocations. No time is compared. There are three forms:
//   alice#0123456789abcdef  belongs to the token whose digest begins with these digits.
//   operator                is shared, and ends when the default token is first revoked.
//   alice#ca                stays with the CA key, whose holder could issue another one anyway.
#pragma once

#include <string>
#include <string_view>

#include "common/cluster/revocations.hpp"

namespace ballast {

// The name of the default token, and the subject of the shared certificate.
inline constexpr const char* kDefaultOperator = "operator";

std::string token_subject(std::string_view name, std::string_view token_digest);
std::string key_holder_subject(std::string_view name = kDefaultOperator);
bool is_token_subject(std::string_view subject);
// The name that events show. Any other text is returned as it is.
std::string name_in_subject(std::string_view subject);

// Under any name, because a restore can make a workstation's token the default one.
bool is_token_revoked(const Revocations& list, std::string_view token_digest);
bool was_default_revoked(const Revocations& list);
bool is_operator_revoked(const Revocations& list, std::string_view subject);

// `has_certificates`: agents have to enforce the entry. A full list does not prevent it.
void revoke_subject(Revocations& list, const std::string& subject, bool has_certificates,
                    WallTime now);
bool revokes_operator_certificates(const Revocations& list);
bool revokes_kafka_users(const Revocations& list);

}  // namespace ballast
