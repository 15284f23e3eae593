#include "common/http/envelope.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <array>
#include <string_view>

#include "common/base/advice.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/http/server.hpp"

namespace ballast::http {
namespace {

struct KindRow {
    ErrorKind kind;
    int status;
    std::string_view code;
};

constexpr std::array kKinds{KindRow{ErrorKind::invalid, 400, "INVALID"},
                            KindRow{ErrorKind::not_found, 404, "NOT_FOUND"},
                            KindRow{ErrorKind::refused, 409, "REFUSED"},
                            KindRow{ErrorKind::unreachable, 502, "UNREACHABLE"},
                            KindRow{ErrorKind::timed_out, 504, "TIMED_OUT"},
                            KindRow{ErrorKind::io, 500, "IO"},
                            KindRow{ErrorKind::internal, 500, "INTERNAL"}};

ErrorKind kind_of(int status, std::string_view code) {
    for (const auto& row : kKinds) {
        if (row.status == status && (status != 500 || row.code == code)) {
            return row.kind;
        }
    }
    switch (status) {
        case 401:
        case 403:
            return ErrorKind::refused;
        case 408:
            return ErrorKind::timed_out;
        case 503:
            return ErrorKind::unreachable;
        default:
            return status < 500 ? ErrorKind::invalid : ErrorKind::internal;
    }
}

Response envelope(int status, std::string_view code, const std::string& message,
                  const std::vector<std::string>& blockers,
                  const std::map<std::string, std::string>& details = {}) {
    Json::Value error(Json::objectValue);
    error["code"] = std::string(code);
    error["message"] = message;
    error["details"] = Json::Value(Json::objectValue);
    for (const auto& [name, value] : details) {
        error["details"][name] = value;
    }
    // A message about one member of the request begins with its JSON pointer.
    if (message.starts_with('/') && code == "INVALID") {
        error["details"]["member"] = message.substr(1, message.find_first_of("/: ", 1) - 1);
    }
    error["blockers"] = json_array(blockers);
    Json::Value root(Json::objectValue);
    root["error"] = std::move(error);
    return json_response(root, status);
}

// code, message and blockers; an error where it is no envelope.
Result<Error> read_envelope(const Response& response, std::string_view blocker_separator) {
    TRY(const auto root, parse_json(response.body));
    TRY(const auto error, JsonView(root).object("error"));
    Error result;
    TRY(result.code, error.string("code"));
    TRY(result.message, error.string("message"));
    const auto details = error.object("details");
    if (details) {
        TRY(result.message, details->string_or(kWithoutAdvice, result.message));
        TRY(result.advice, details->string_or(kAdvice, ""));
    }
    if (error.has("blockers")) {
        TRY(const auto blockers, error.strings("blockers"));
        for (const auto& blocker : blockers) {
            result.message.append(blocker_separator).append(blocker);
        }
    }
    result.kind = kind_of(response.status, result.code);
    if (details && details->string_or("missing", "") == "route") {
        result.code = kUnknownRoute;
    }
    return result;
}

}  // namespace

Response error_response(const Error& error, const std::vector<std::string>& blockers,
                        std::map<std::string, std::string> details) {
    if (!error.advice.empty()) {
        details[kWithoutAdvice] = error.message;
        details[kAdvice] = error.advice;
    }
    const auto message = message_with_members(error);
    for (const auto& row : kKinds) {
        if (row.kind == error.kind) {
            return envelope(row.status, error.code.empty() ? row.code : error.code, message,
                            blockers, details);
        }
    }
    return envelope(500, "INTERNAL", message, blockers, details);
}

Response error_response(int status, const std::string& code, const std::string& message) {
    return envelope(status, code, message, {});
}

Response busy_response(std::string_view why) {
    auto busy = error_response(
        503, kBusy,
        fmt::format("{}, so this request was not processed; try again in a second", why));
    busy.headers.emplace_back("Retry-After", "1");
    return busy;
}

Response json_response(const Json::Value& value, int status) {
    return {.status = status, .body = to_json(value) + "\n"};
}

Error to_error(const Response& response, std::string_view blocker_separator) {
    if (auto error = read_envelope(response, blocker_separator)) {
        return *std::move(error);
    }
    return {kind_of(response.status, ""),
            fmt::format("the response has status {} and no error message", response.status), ""};
}

}  // namespace ballast::http
