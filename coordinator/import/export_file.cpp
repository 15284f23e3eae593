#include "coordinator/import/export_file.hpp"

#include <fmt/format.h>

#include "common/base/json.hpp"
#include "common/base/marked_text.hpp"
#include "common/base/text.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast {
namespace {

// A plain scalar is a number or a Boolean if JSON would read it as one.
Json::Value json_of_yaml(const yaml::Node& node) {
    switch (node.kind) {
        case yaml::Kind::null:
            return {};
        case yaml::Kind::sequence: {
            Json::Value array(Json::arrayValue);
            for (const auto& item : node.items) {
                array.append(json_of_yaml(item));
            }
            return array;
        }
        case yaml::Kind::map: {
            Json::Value object(Json::objectValue);
            for (const auto& entry : node.entries) {
                object[entry.key] = json_of_yaml(entry.value);
            }
            return object;
        }
        case yaml::Kind::scalar:
            break;
    }
    const auto list =
        node.quoted ? Json::Value() : parse_json("[" + node.text + "]").value_or(Json::Value());
    return list.size() == 1 && (list[0].isNumeric() || list[0].isBool()) ? list[0]
                                                                         : Json::Value(node.text);
}

}  // namespace

Result<Json::Value> parse_export(std::string_view text) {
    const std::string plain(without_mark(text));
    if (const auto begin = trim(plain);
        begin.empty() || begin.front() == '{' || begin.front() == '[') {
        return parse_json(plain, {.bytes = plain.size()});
    }
    const auto root = yaml::parse(plain, {.most_bytes = plain.size()});
    if (!root) {
        return fail(ErrorKind::invalid,
                    fmt::format("line {}: {}", root.error().position.line, root.error().message));
    }
    if (root->kind != yaml::Kind::map) {
        return fail(ErrorKind::invalid,
                    "this is not the JSON or YAML that `ballast export` prints");
    }
    return json_of_yaml(*root);
}

}  // namespace ballast
