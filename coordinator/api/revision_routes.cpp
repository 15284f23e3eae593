#include "coordinator/api/revision_routes.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>

#include "common/base/json_array.hpp"
#include "common/base/text.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/route_guards.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using http::Request;
using http::Response;

Json::Value to_value(const Revision& revision) {
    Json::Value out;
    out["number"] = revision.number;
    out["revision"] = revision.id;
    out["at"] = revision.note.at;
    out["by"] = revision.note.by;
    out["reason"] = revision.note.reason;
    const auto document = document::read_accepted(revision.text, "");
    out["kafka_version"] = document ? document->kafka.version : "";
    return out;
}

net::awaitable<Response> list_revisions(ApiParts& parts, Request /*request*/) {
    auto revisions = co_await parts.revisions();
    if (!revisions) {
        co_return http::error_response(revisions.error());
    }
    std::ranges::reverse(*revisions);
    Json::Value out;
    out["revisions"] =
        json_array(*revisions, [](const auto& revision) { return to_value(revision); });
    co_return http::json_response(out);
}

const Revision* find_revision(const std::vector<Revision>& revisions, std::int64_t number) {
    const auto found = std::ranges::find(revisions, number, &Revision::number);
    return found == revisions.end() ? nullptr : &*found;
}

net::awaitable<Response> get_revision(ApiParts& parts, Request request) {
    const auto revisions = co_await parts.revisions();
    if (!revisions) {
        co_return http::error_response(revisions.error());
    }
    const auto& asked = request.parameters["number"];
    const auto* const revision = find_revision(*revisions, parse_integer(asked).value_or(0));
    if (revision == nullptr) {
        co_return http::error_response(
            {ErrorKind::not_found,
             fmt::format("there is no revision {}; revisions {} to {} are available", asked,
                         revisions->front().number, revisions->back().number),
             {}});
    }
    if (const auto may = check_may_read(parts.access, request, revision->text); !may) {
        co_return http::error_response(may.error());
    }
    co_return http::json_response(to_json_value(*revision));
}

}  // namespace

Json::Value to_json_value(const Revision& revision) {
    auto out = to_value(revision);
    out["text"] = revision.text;
    return out;
}

std::vector<ApiOperation> make_revision_rows(ApiParts& parts) {
    return {document_row(
                parts, "GET", "/v1/revisions", list_revisions, "listRevisions",
                "Lists the revisions of the cluster configuration, starting with the current one",
                "Revisions"),
            document_row(parts, "GET", "/v1/revisions/{number}", get_revision, "getRevision",
                         "Returns one revision of the cluster configuration, including its YAML",
                         "Revision")};
}

}  // namespace ballast::coordinator
