// The advice of an error names members of the request in braces, as in "use {allow_internal}". Each
// reader replaces them with what its user has: a flag, a member or a control of the dashboard.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/base/risk.hpp"

namespace ballast {

// The advice must not contain text of a user.
Error with_advice(Error error, std::string advice);
// Advises the member of the request that lifts this refusal.
Error lifted_by(Error error, std::string_view member);
Error lifted_by(Error error, Risk risk);
// Returns the first member that the advice names, or an empty text.
std::string advised_member(const Error& error);

// Returns the option of the CLI that sets this member, such as --allow-internal.
std::string flag_for(std::string_view member);
std::string flag_for(Risk risk);

// These return the message, followed by the advice.
std::string message_with_flags(const Error& error);
std::string message_with_members(const Error& error);

}  // namespace ballast
