#include <json/json.h>

#include <memory>
#include <sstream>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/utf8.hpp"

namespace ballast {
namespace {

std::unique_ptr<Json::StreamWriter> make_json_writer(const char* indentation) {
    Json::StreamWriterBuilder builder;
    builder["indentation"] = indentation;
    builder["emitUTF8"] = true;
    return std::unique_ptr<Json::StreamWriter>(builder.newStreamWriter());
}

}  // namespace

std::string to_json(const Json::Value& value, bool pretty) {
    // Building a writer takes longer than writing a line of a log.
    thread_local auto compact = make_json_writer("");
    thread_local auto indented = make_json_writer("  ");
    std::ostringstream stream;
    (pretty ? indented : compact)->write(value, &stream);
    auto text = std::move(stream).str();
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
