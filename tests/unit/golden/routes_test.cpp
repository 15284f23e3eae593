// The HTTP API keeps its routes, parameters, statuses and members.
#include <fmt/format.h>

#include <array>

#include "common/base/text.hpp"
#include "tests/unit/coordinator_api/api_fixture.hpp"
#include "tests/unit/golden/golden_file.hpp"

namespace ballast::coordinator::test {
namespace {

using ballast::test::GoldenLines;

// Returns an empty text for a schema that only combines others.
std::string schema_type(const Json::Value& schema) {
    if (schema.isMember("$ref")) {
        const auto target = schema["$ref"].asString();
        return target.substr(target.rfind('/') + 1);
    }
    return schema["type"].isArray() ? to_json(schema["type"]) : schema["type"].asString();
}

void add_schema_facts(const std::string& name, const Json::Value& schema, GoldenLines& lines) {
    if (!schema.isObject()) {
        return;
    }
    if (const auto type = schema_type(schema); !type.empty()) {
        lines.insert(fmt::format("{} is {}", name, type));
    }
    for (const auto& value : schema["enum"]) {
        lines.insert(fmt::format("{} can be {}", name, to_json(value)));
    }
    if (schema.isMember("const")) {
        lines.insert(fmt::format("{} can be {}", name, to_json(schema["const"])));
    }
    for (const auto& member : schema["properties"].getMemberNames()) {
        add_schema_facts(fmt::format("{}.{}", name, member), schema["properties"][member], lines);
    }
    add_schema_facts(name + "[]", schema["items"], lines);
    add_schema_facts(name + ".*", schema["additionalProperties"], lines);
    for (const auto* const combination : std::array{"oneOf", "anyOf", "allOf"}) {
        for (const auto& part : schema[combination]) {
            add_schema_facts(name, part, lines);
        }
    }
    // A response may get more members later, but a request may not need more.
    if (name.contains("Request") && schema.isMember("properties")) {
        lines.insert(
            fmt::format("{} requires {}", name, to_json(schema.get("required", Json::arrayValue))));
    }
}

void add_route_facts(const std::string& name, const Json::Value& route, GoldenLines& lines) {
    for (const auto& parameter : route["parameters"]) {
        add_schema_facts(
            fmt::format("{} {} {}", name, parameter["in"].asString(), parameter["name"].asString()),
            parameter["schema"], lines);
    }
    add_schema_facts(name + " body", route["requestBody"]["content"]["application/json"]["schema"],
                     lines);
    for (const auto& status : route["responses"].getMemberNames()) {
        if (status.starts_with('2')) {
            lines.insert(fmt::format("{} answers {}", name, status));
            add_schema_facts(fmt::format("{} {}", name, status),
                             route["responses"][status]["content"]["application/json"]["schema"],
                             lines);
        }
    }
}

GoldenLines api_facts(const Json::Value& document) {
    GoldenLines lines;
    for (const auto& path : document["paths"].getMemberNames()) {
        for (const auto& method : document["paths"][path].getMemberNames()) {
            add_route_facts(fmt::format("{} {}", to_upper(method), path),
                            document["paths"][path][method], lines);
        }
    }
    const auto& schemas = document["components"]["schemas"];
    for (const auto& name : schemas.getMemberNames()) {
        add_schema_facts(name, schemas[name], lines);
    }
    return lines;
}

TEST(Golden, TheApiKeepsItsRoutesAndMembers) {
    Api api;
    ballast::test::expect_golden_kept("routes.golden", api_facts(json(api.get("/openapi.json"))));
}

}  // namespace
}  // namespace ballast::coordinator::test
