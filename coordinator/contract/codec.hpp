// Converts the structs of requests.hpp to JSON and back.
#pragma once

#include "common/base/result.hpp"
#include "coordinator/contract/requests.hpp"

namespace ballast::contract {

template <class Request>
struct Codec {
    using Details = typename Request::Details;

    // These leave out `kind`, `reason` and `progress_deadline_seconds`, which all kinds have.
    static Names member_names();
    static Json::Value write(Request request);
    static Result<Request> read(const Json::Value& json);  // Errors: invalid.

    static Json::Value write_details(Details details);
    // It ignores members of later versions. Errors: invalid.
    static Result<Details> read_details(const Json::Value& json);
};

// Returns the body of POST /v1/operations and POST /v1/plan/operation.
template <class Request>
Json::Value request_body(const Request& request, const std::optional<std::string>& reason) {
    auto body = Codec<Request>::write(request);
    body["kind"] = std::string(Request::kKind);
    if (reason) {
        body["reason"] = *reason;
    }
    return body;
}

template <class Request>
Result<typename Request::Details> details_of(const Result<Json::Value>& plan) {
    return plan ? Codec<Request>::read_details((*plan)["details"]) : std::unexpected(plan.error());
}

}  // namespace ballast::contract
