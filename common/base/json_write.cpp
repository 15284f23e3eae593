#include <json/json.h>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/utf8.hpp"

namespace ballast {

std::string to_json(const Json::Value& value, bool pretty) {
    Json::StreamWriterBuilder builder;
    builder["indentation"] = pretty ? "  " : "";
    builder["emitUTF8"] = true;
    auto text = Json::writeString(builder, value);
    if (!is_valid_utf8(text)) {  // a string came from a damaged file
        text = valid_utf8(text);
    }
    return text;
}

Json::Value json_object(std::initializer_list<std::pair<const char*, Json::Value>> members) {
    Json::Value object(Json::objectValue);
    for (const auto& [name, value] : members) {
        object[name] = value;
    }
    return object;
}

Json::Value text_array(const std::vector<std::string>& values) {
    return json_array(values);
}

}  // namespace ballast
