#include "coordinator/api/openapi.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/api/embedded_schemas.hpp"

namespace ballast::coordinator {
namespace {

struct RefusalRow {
    int status;
    std::string_view name;
    std::string_view description;
};

constexpr std::array kRefusals{
    RefusalRow{400, "BadRequest",
               "The request is not valid HTTP or JSON, or a parameter is invalid"},
    RefusalRow{401, "Unauthenticated",
               "The request has no valid token, session or client certificate"},
    RefusalRow{
        403, "Forbidden",
        "The caller's role is not sufficient, or a browser request lacks the X-Ballast header"},
    RefusalRow{404, "NotFound", "The path or the resource that it names does not exist"},
    RefusalRow{
        405, "MethodNotAllowed",
        "The path does not support this method; the Allow header lists the supported methods"},
    RefusalRow{408, "RequestTimeout", "The client sent the request too slowly"},
    RefusalRow{409, "Refused",
               "The request is valid, but the coordinator refused it; the error code says why"},
    RefusalRow{413, "ContentTooLarge", "The body exceeds the size limit of the route"},
    RefusalRow{415, "UnsupportedMediaType", "The content type of the body is not application/json"},
    RefusalRow{417, "ExpectationFailed", "The Expect header has a value other than 100-continue"},
    RefusalRow{421, "Misdirected", "The Host header does not name this server"},
    RefusalRow{422, "Unprocessable", "The body is valid JSON but does not match the schema"},
    RefusalRow{431, "HeadersTooLarge", "The request headers are larger than 8 KiB"},
    RefusalRow{500, "Internal", "An internal error occurred in the coordinator"},
    RefusalRow{501, "NotImplemented", "The request uses a transfer encoding other than chunked"},
    RefusalRow{502, "Unreachable",
               "A service that the request depends on, such as a broker or the Kubernetes API, did "
               "not respond"},
    RefusalRow{503, "NoView",
               "The coordinator has not read the cluster state yet; retry after the seconds in "
               "Retry-After"},
    RefusalRow{504, "TimedOut", "The request timed out"},
};
// Every request can meet these.
constexpr std::array kOfAll{400, 404, 405, 408, 413, 415, 417, 421, 431, 500, 501, 504};

Json::Value reference(std::string_view part, std::string_view name) {
    Json::Value out;
    out["$ref"] = fmt::format("#/components/{}/{}", part, name);
    return out;
}

Json::Value refusals() {
    Json::Value out;
    for (const auto& row : kRefusals) {
        auto& response = out[std::string(row.name)];
        response["description"] = std::string(row.description);
        response["content"]["application/json"]["schema"] = reference("schemas", "Error");
    }
    out["Unauthenticated"]["headers"]["WWW-Authenticate"]["schema"]["type"] = "string";
    out["MethodNotAllowed"]["headers"]["Allow"]["schema"]["type"] = "string";
    out["NoView"]["headers"]["Retry-After"]["schema"]["type"] = "integer";
    return out;
}

void add_refusal(Json::Value& responses, int status) {
    const auto row = std::ranges::find(kRefusals, status, &RefusalRow::status);
    responses[std::to_string(status)] = reference("responses", row->name);
}

Json::Value schema_of(const Parameter& parameter) {
    Json::Value schema;
    switch (parameter.type) {
        case ParameterType::boolean:
            schema["type"] = "boolean";
            break;
        case ParameterType::integer:
            schema["type"] = "integer";
            schema["minimum"] = Json::Int64{parameter.least};
            schema["maximum"] = Json::Int64{parameter.most};
            break;
        case ParameterType::text:
            schema["type"] = "string";
            if (parameter.least > 0) {
                schema["minLength"] = Json::Int64{parameter.least};
            }
            break;
        case ParameterType::name:
            schema["type"] = "string";
            schema["pattern"] = std::string(kNamePattern);
            break;
        case ParameterType::names:
            schema["type"] = "array";
            schema["items"]["type"] = "string";
            schema["items"]["pattern"] = std::string(kNamePattern);
            schema["minItems"] = 1;
            break;
    }
    return schema;
}

Json::Value parameter_value(const Parameter& parameter, const char* in, bool required) {
    Json::Value entry;
    entry["name"] = parameter.name;
    entry["in"] = in;
    entry["required"] = required;
    entry["description"] = parameter.description;
    entry["schema"] = schema_of(parameter);
    if (parameter.type == ParameterType::names) {
        entry["style"] = "form";
        entry["explode"] = true;
    }
    return entry;
}

const char* describe_path_parameter(std::string_view segment) {
    return segment == "{id}"        ? "The operation ID, such as `roll-1`."
           : segment == "{number}"  ? "The revision number."
           : segment == "{topic}"   ? "The name of the topic."
           : segment == "{setting}" ? "The name of the Kafka setting."
                                    : "The name of the node.";
}

Json::Value parameters_of(const ApiOperation& operation) {
    Json::Value out(Json::arrayValue);
    for (const auto segment : split(operation.route.pattern, '/')) {
        if (segment.starts_with('{')) {
            const Parameter usual{.name = std::string(segment.substr(1, segment.size() - 2)),
                                  .description = describe_path_parameter(segment)};
            const auto own = std::ranges::find(operation.path, usual.name, &Parameter::name);
            out.append(parameter_value(own == operation.path.end() ? usual : *own, "path", true));
        }
    }
    for (const auto& parameter : operation.query) {
        out.append(parameter_value(parameter, "query", parameter.required));
    }
    for (const auto& parameter : operation.headers) {
        out.append(parameter_value(parameter, "header", parameter.required));
    }
    return out;
}

Json::Value responses_of(const ApiOperation& operation, bool open) {
    Json::Value out;
    auto& answer = out[std::to_string(operation.status)];
    answer["description"] = operation.summary;
    answer["content"][operation.content_type]["schema"] = reference(
        "schemas", operation.answer.empty() ? std::string_view("Text") : operation.answer);
    for (const int status : kOfAll) {
        add_refusal(out, status);
    }
    for (const int status : operation.refusals) {
        add_refusal(out, status);
    }
    if (!open) {
        add_refusal(out, 401);
        add_refusal(out, 403);
    }
    if (!operation.body.empty()) {
        add_refusal(out, 422);
    }
    if (operation.needs_view) {
        add_refusal(out, 503);
    }
    return out;
}

// Any one of the schemes is enough.
Json::Value security(bool open, bool takes_sessions) {
    Json::Value out(Json::arrayValue);
    if (open) {
        return out;
    }
    for (const auto* scheme : {"bearer", "session", "certificate"}) {
        if (!takes_sessions && std::string_view(scheme) == "session") {
            continue;
        }
        Json::Value entry;
        entry[scheme] = Json::Value(Json::arrayValue);
        out.append(entry);
    }
    return out;
}

Json::Value operation_value(const ApiOperation& operation) {
    const bool open = operation.route.least == http::Role::none;
    Json::Value out;
    out["operationId"] = operation.id;
    out["summary"] = operation.summary;
    out["x-ballast-role"] = std::string(tls::role_name(operation.route.least));
    out["security"] = security(open, operation.session_refusal.empty());
    out["parameters"] = parameters_of(operation);
    out["responses"] = responses_of(operation, open);
    if (!operation.body.empty()) {
        out["requestBody"]["required"] = !operation.is_body_optional;
        out["requestBody"]["content"]["application/json"]["schema"] =
            reference("schemas", operation.body);
    }
    return out;
}

Json::Value security_schemes(const std::string& cookie) {
    Json::Value out;
    out["bearer"]["type"] = "http";
    out["bearer"]["scheme"] = "bearer";
    out["bearer"]["description"] = "A token from the coordinator's token file";
    out["session"]["type"] = "apiKey";
    out["session"]["in"] = "cookie";
    out["session"]["name"] = cookie;
    out["session"]["description"] =
        "A browser session created by a login link. Routes for operators, and requests other than "
        "GET and HEAD, also need the "
        "X-Ballast header with the secret issued at login";
    out["certificate"]["type"] = "mutualTLS";
    out["certificate"]["description"] =
        "A client certificate signed by the cluster CA. Its OU is the role";
    return out;
}

}  // namespace

Json::Value make_openapi(const std::vector<ApiOperation>& operations, const std::string& version,
                         const std::string& cookie) {
    Json::Value out;
    out["openapi"] = "3.1.0";
    out["info"]["title"] = "Ballast coordinator";
    out["info"]["version"] = version;
    out["info"]["description"] =
        "Reports the state of a Kafka cluster, checks which nodes can be stopped safely, and runs "
        "operations such as rolling restarts, configuration changes and rebalances.";
    for (const auto& operation : operations) {
        out["paths"][operation.route.pattern][to_lower(operation.route.method)] =
            operation_value(operation);
    }
    // The file is part of the program, and a test reads it: it cannot be wrong here.
    for (const auto file : split(embedded::kSchemas, '\0')) {
        const auto schemas = parse_json(file).value();
        for (const auto& name : schemas.getMemberNames()) {
            out["components"]["schemas"][name] = schemas[name];
        }
    }
    out["components"]["responses"] = refusals();
    out["components"]["securitySchemes"] = security_schemes(cookie);
    return out;
}

}  // namespace ballast::coordinator
