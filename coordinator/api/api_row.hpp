// A row of the API's table whose handler works on its parts.
#pragma once

#include <utility>

#include "coordinator/api/routes.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast::coordinator {

using RowHandler = boost::asio::awaitable<http::Response> (*)(ApiParts&, http::Request);

template <class Message>
http::Response message_response(const Message& message, int status = 200) {
    return http::json_response(api::write(message), status);
}

// For operators.
inline ApiOperation api_row(ApiParts& parts, const char* method, const char* pattern,
                            RowHandler handler, const char* id, const char* summary,
                            const char* schema) {
    return {.route = {.method = method,
                      .pattern = pattern,
                      .least = http::Role::operator_,
                      .handler = http::Handler([&parts, handler](http::Request request) {
                          return handler(parts, std::move(request));
                      })},
            .id = id,
            .summary = summary,
            .query = {},
            .body = {},
            .answer = schema,
            .refusals = {409}};
}

// About the cluster's document, which may hold secrets.
inline ApiOperation document_row(ApiParts& parts, const char* method, const char* pattern,
                                 RowHandler handler, const char* id, const char* summary,
                                 const char* schema) {
    auto row = api_row(parts, method, pattern, handler, id, summary, schema);
    row.route.only_reads = true;
    return row;
}

}  // namespace ballast::coordinator
