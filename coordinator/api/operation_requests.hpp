// The bodies of POST /v1/plan, POST /v1/operations and POST /v1/operations/ID/rollback.
#pragma once

#include <json/forwards.h>

#include <chrono>
#include <expected>
#include <string>
#include <string_view>

#include "common/base/json.hpp"
#include "common/http/message.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/plan/changes/change_gate.hpp"

namespace ballast::coordinator {

// Or the refusal: 400 what is no JSON, 422 with the member's pointer what is not as it should be.
std::expected<RollOptions, http::Response> parse_plan_request(std::string_view body);
// Who asks and with which key is not in the body.
std::expected<OperationRequest, http::Response> parse_operation_request(std::string_view body);
// The body of a rollback, which may be empty.
std::expected<OperationRequest, http::Response> parse_rollback_request(std::string_view body);

// The consents and the reason of a rollback or of a whole file.
Result<OperationRequest> read_apply_request(const Json::Value& root);
// Adds who asks, and the Idempotency-Key. Errors: invalid.
Result<void> take_caller(const http::Request& request, OperationRequest& wanted);

// Its member `against`: the revision that a document was made against; 0 where it names none.
Result<int> read_against(const Json::Value& root);

// Whether the text is UTF-8 without control characters, as agents require in a command.
bool is_line(std::string_view text);

// Returns the member `reason`, which becomes part of a line in the agents' logs. Errors: invalid.
Result<std::string> read_reason(const JsonView& view);

}  // namespace ballast::coordinator
