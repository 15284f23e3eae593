// Older agents and coordinators tell some facts only in the wording of a message. This is the only
// place that may read such wording, and `lint.sources` checks that.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast::agent_api {

struct Finding;

// Whether the server is too old for the request. `path` is that of the request.
bool lacks_route(const Error& error, std::string_view path);
// Whether a coordinator is too old for the kind of operation that was requested.
bool lacks_operation_kind(const Error& error);

// Up to 0.3.0, a stop had only its reason.
std::string purpose_in_reason(const std::string& reason);
// Up to 0.3.0, only the next step told what Finding::restart_helps tells.
bool advises_restart(const Finding& finding);

// Removes the end of a refusal that tells clients of the HTTP API how to confirm the change.
std::string without_api_advice(const std::string& message);

}  // namespace ballast::agent_api
