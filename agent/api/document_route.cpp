#include "agent/api/document_route.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "common/cluster/desired_state.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;

struct Body {
    std::string command;
    document::Document document;
};

Result<Body> read_body(const std::string& text) {
    TRY(const auto root, parse_json(text, {.bytes = kLargestDesiredState}));
    const JsonView view(root);
    TRY_VOID(view.only({"command", "document"}));
    Body body;
    TRY(body.command, view.string_or("command", ""));
    TRY(const auto document, view.string("document"));
    auto read = document::read_accepted(document, "/document");
    if (!read) {
        return fail(ErrorKind::invalid, document::to_lines(read.error()));
    }
    body.document = *std::move(read);
    return body;
}

net::awaitable<Result<Json::Value>> post_next_document(ApiParts& parts, http::Request request) {
    CO_TRY(auto body, read_body(request.body));
    const auto revision = document::revision(body.document);
    // A repeated command must not bring back a configuration with which the node has since failed.
    Result<void> kept;
    if (const auto* const taken = parts.node.journal().find_command(body.command);
        taken == nullptr || taken->state == "failed") {
        kept = co_await parts.offer_document(body.command, std::move(body.document));
    }
    parts.start_requests.checked_restart = kept ? body.command : "";
    CO_TRY_VOID(kept);
    Json::Value out;
    out["revision"] = revision;
    co_return out;
}

}  // namespace

http::Route next_document_route(ApiParts& parts) {
    return {.method = "POST",
            .pattern = "/v1/next-document",
            .least = http::Role::operator_,
            .handler = json_handler(parts, post_next_document),
            .body_limit = kLargestDesiredState};
}

}  // namespace ballast::agent
