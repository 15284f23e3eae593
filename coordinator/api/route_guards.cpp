#include "coordinator/api/route_guards.hpp"

#include <fmt/format.h>
#include <algorithm>
#include <array>
#include <utility>

#include "common/base/json_values.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/document/document.hpp"
#include "common/document/secrets.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/admin/tokens/token_revocation.hpp"
#include "coordinator/plan/changes/generations.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using http::Request;
using http::Response;

net::awaitable<Result<void>> refuse_stream(Error error) {
    co_return std::unexpected(std::move(error));
}

// Handlers see the caller's name. Only the checks of its access need the whole subject.
void name_caller(Request& request) {
    request.parameters[kCallerSubject] = request.peer.name;
    request.peer.name = name_in_subject(request.peer.name);
}

// Refuses a query that is not as the operation says, before its handler sees it.
void check_queries(ApiOperation& operation) {
    for (const auto& parameter : operation.query) {
        if (parameter.type == ParameterType::names) {
            operation.route.repeats.push_back(parameter.name);
        }
    }
    auto& handler = operation.route.handler;
    if (auto* whole = std::get_if<http::Handler>(&handler)) {
        handler = http::Handler(
            [parameters = operation.query, inner = std::move(*whole)](Request request) {
                name_caller(request);
                const auto checked = check_query(parameters, request);
                return checked ? inner(std::move(request))
                               : answer_now(http::error_response(checked.error()));
            });
    } else {
        handler = http::StreamHandler([parameters = operation.query,
                                       inner = std::move(std::get<http::StreamHandler>(handler))](
                                          Request request, http::BodyWriter& body) {
            name_caller(request);
            const auto checked = check_query(parameters, request);
            return checked ? inner(std::move(request), body) : refuse_stream(checked.error());
        });
    }
}

void refuse_when_outdated(ApiOperation& operation, const ApiParts& parts) {
    const auto& path = operation.route.pattern;
    auto* const handler = std::get_if<http::Handler>(&operation.route.handler);
    if (handler == nullptr || path == "/v1/health" || !path.starts_with("/v1/")) {
        return;
    }
    // Hosts and backups must not get a desired state that may be outdated.
    const bool exports_state = path == "/v1/host/assignment" || path == "/v1/journal";
    *handler = [&parts, exports_state, inner = std::move(*handler)](Request request) {
        const auto view = parts.view();
        const auto may = !view           ? Result<void>()
                         : exports_state ? check_state_current(*view)
                                         : check_not_replaced(*view);
        return may ? inner(std::move(request)) : answer_now(http::error_response(may.error()));
    };
}

void refuse_sessions(ApiOperation& operation, const Access& access) {
    const Error refusal{ErrorKind::refused,
                        "a browser session cannot read or issue keys, passwords, tokens or login "
                        "links; use the CLI, a token or a client certificate",
                        std::string(operation.session_refusal)};
    auto& handler = std::get<http::Handler>(operation.route.handler);
    handler = [&access, refusal, inner = std::move(handler)](Request request) {
        return access.is_session(request.headers) ? answer_now(http::error_response(refusal))
                                                  : inner(std::move(request));
    };
}

// Authenticates the client again before each piece of a stream.
class AuthenticatedBody final : public http::BodyWriter {
  public:
    AuthenticatedBody(http::BodyWriter& body, Access& access, http::Role least, Request request)
        : body_(body), access_(access), least_(least), request_(std::move(request)) {}

    net::awaitable<Result<void>> write(std::string bytes) override {
        const auto peer = access_.identify(request_.method, request_.headers, request_.peer);
        if (!peer || peer->role < least_) {
            return refuse_stream({ErrorKind::refused,
                                  "the token or session of this stream is no longer valid",
                                  "UNAUTHENTICATED"});
        }
        return body_.write(std::move(bytes));
    }

  private:
    http::BodyWriter& body_;
    Access& access_;
    http::Role least_;
    Request request_;
};

net::awaitable<Result<void>> stream_while_authenticated(http::StreamHandler handler, Access& access,
                                                        http::Role least, Request request,
                                                        http::BodyWriter& body) {
    AuthenticatedBody checked(body, access, least, request);
    co_return co_await handler(std::move(request), checked);
}

void end_stream_with_login(ApiOperation& operation, Access& access) {
    if (auto* const handler = std::get_if<http::StreamHandler>(&operation.route.handler)) {
        *handler = [&access, least = operation.route.least, inner = std::move(*handler)](
                       Request request, http::BodyWriter& body) {
            return stream_while_authenticated(inner, access, least, std::move(request), body);
        };
    }
}

// These answer from memory. Probes, nodes that shut down and whoever watches an operation need
// them.
bool is_vital(const ApiOperation& operation) {
    constexpr auto kIds = std::to_array<std::string_view>(
        {"isAlive", "metrics", "getHealth", "getCluster", "listNodes", "mayStop", "depart",
         "getRack", "getBirth", "getQuorumRecovery", "listOperations", "getOperation",
         "watchOperation", "pauseOperation", "resumeOperation", "cancelOperation", "planPause",
         "planResume", "planCancel"});
    return std::ranges::count(kIds, operation.id) > 0;
}

// A parsed value takes up to 160 bytes, however short its text is.
void limit_values(ApiOperation& operation) {
    static constexpr std::size_t kMostValues = 1'000'000;
    auto* const handler = std::get_if<http::Handler>(&operation.route.handler);
    if (handler == nullptr || operation.route.body_limit < kMostValues) {
        return;
    }
    *handler = [inner = std::move(*handler)](Request request) {
        return has_more_json_values(request.body, kMostValues)
                   ? answer_now(http::error_response(
                         413, "BODY_TOO_LARGE",
                         fmt::format("the request body has more than {} JSON values", kMostValues)))
                   : inner(std::move(request));
    };
}

}  // namespace

Response no_view() {
    auto refused =
        http::error_response(503, "NO_VIEW", "the coordinator has not read the cluster state yet");
    refused.headers.emplace_back("Retry-After", "1");
    return refused;
}

net::awaitable<Response> answer_now(Response response) {
    co_return response;
}

void guard_route(ApiOperation& operation, const ApiParts& parts) {
    operation.route.is_vital = is_vital(operation);
    limit_values(operation);
    refuse_when_outdated(operation, parts);
    check_queries(operation);
    end_stream_with_login(operation, parts.access);
    if (!operation.session_refusal.empty()) {
        refuse_sessions(operation, parts.access);
    }
}

Result<void> check_may_read(const Access& access, const Request& request,
                            const std::string& configuration) {
    if (!access.is_session(request.headers)) {
        return {};
    }
    const auto parsed = document::read_accepted(configuration, "");
    if (parsed && document::literal_secrets(*parsed).empty()) {
        return {};
    }
    return fail(ErrorKind::refused,
                "a browser session cannot read a cluster configuration that contains a secret; use "
                "`ballast edit`, or replace the secret with a reference",
                std::string(kSessionGetsNoCredential));
}

}  // namespace ballast::coordinator
