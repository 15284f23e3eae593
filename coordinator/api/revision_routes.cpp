#include "coordinator/api/revision_routes.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/route_guards.hpp"

namespace ballast::coordinator {
namespace {

using http::Request;

api::Revision revision_message(const Revision& revision) {
    const auto document = document::read_accepted(revision.text, "");
    return {.number = revision.number,
            .revision = revision.id,
            .at = revision.note.at,
            .by = revision.note.by,
            .reason = revision.note.reason,
            .kafka_version = document ? document->kafka.version : ""};
}

RowAnswer list_revisions(ApiParts& parts, Request /*request*/) {
    CO_TRY(auto revisions, co_await parts.revisions());
    std::ranges::reverse(revisions);
    co_return message_response(api::Revisions{to_vector(revisions, revision_message)});
}

RowAnswer get_revision(ApiParts& parts, Request request) {
    CO_TRY(const auto revisions, co_await parts.revisions());
    const auto& asked = request.parameters["number"];
    const auto revision =
        std::ranges::find(revisions, parse_integer(asked).value_or(0), &Revision::number);
    if (revision == revisions.end()) {
        co_return fail(ErrorKind::not_found,
                       fmt::format("there is no revision {}; revisions {} to {} are available",
                                   asked, revisions.front().number, revisions.back().number));
    }
    CO_TRY_VOID(check_may_read(parts.access, request, revision->text));
    co_return http::json_response(to_json_value(*revision));
}

}  // namespace

Json::Value to_json_value(const Revision& revision) {
    auto out = revision_message(revision);
    out.text = revision.text;
    return api::write(out);
}

std::vector<ApiOperation> make_revision_rows(ApiParts& parts) {
    return {
        document_row(
            parts, "GET", "/v1/revisions", answering<list_revisions>, "listRevisions",
            "Lists the revisions of the cluster configuration, starting with the current one",
            "Revisions"),
        document_row(parts, "GET", "/v1/revisions/{number}", answering<get_revision>, "getRevision",
                     "Returns one revision of the cluster configuration, including its YAML",
                     "Revision")};
}

}  // namespace ballast::coordinator
