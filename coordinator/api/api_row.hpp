// A row of the API's table whose handler works on its parts.
#pragma once

#include <utility>

#include "common/http/envelope.hpp"
#include "coordinator/api/routes.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast::coordinator {

using RowHandler = boost::asio::awaitable<http::Response> (*)(ApiParts&, http::Request);

// What a handler returns that uses CO_TRY.
using RowAnswer = boost::asio::awaitable<Result<http::Response>>;

inline boost::asio::awaitable<http::Response> response_of(RowAnswer pending) {
    auto answer = co_await std::move(pending);
    co_return answer ? *std::move(answer) : http::error_response(answer.error());
}

// The RowHandler that calls `handler`, and answers with its error.
template <RowAnswer (*handler)(ApiParts&, http::Request)>
boost::asio::awaitable<http::Response> answering(ApiParts& parts, http::Request request) {
    return response_of(handler(parts, std::move(request)));
}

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
