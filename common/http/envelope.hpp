// The one form of errors on every API:
// {"error":{"code":"...","message":"...","details":{},"blockers":[]}}.
#pragma once

#include <json/forwards.h>

#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/http/message.hpp"

namespace ballast::http {

// The code that to_error() gives a NOT_FOUND whose details say that the route itself is missing.
inline constexpr const char* kUnknownRoute = "UNKNOWN_ROUTE";
// These details have the two parts of an error with advice. Its message names members of the API.
inline constexpr const char* kWithoutAdvice = "problem";
inline constexpr const char* kAdvice = "advice";

// invalid 400, not_found 404, refused 409, unreachable 502, timed_out 504, io and internal 500. An
// empty code becomes the kind's name in upper case. `blockers`: what stands in the way, one each;
// `details` for programs.
Response error_response(const Error& error, const std::vector<std::string>& blockers = {},
                        std::map<std::string, std::string> details = {});
// For what only HTTP knows, such as 405.
Response error_response(int status, const std::string& code, const std::string& message);

// 503 with kBusy and Retry-After.
Response busy_response(std::string_view why);

Response json_response(const Json::Value& value, int status = 200);

// What a response with status 400 or above says, blockers appended to the message; for an answer
// that is no envelope the message tells its status.
Error to_error(const Response& response, std::string_view blocker_separator = "; ");

}  // namespace ballast::http
