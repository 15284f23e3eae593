#include "agent/api/jmx_json.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <cmath>
#include <cstdlib>

#include "agent/facts/command_line.hpp"
#include "agent/metrics/exposition/java_number.hpp"
#include "common/base/json_array.hpp"

namespace ballast::agent {
namespace {

Json::Value number(double value) {
    if (std::isfinite(value)) {
        return value;
    }
    std::string text;
    metrics::append_java(text, value);
    return text;
}

struct ToJson {
    Json::Value operator()(std::monostate /*null*/) const { return {}; }
    Json::Value operator()(bool value) const { return value; }
    Json::Value operator()(std::int64_t value) const { return Json::Int64{value}; }
    Json::Value operator()(double value) const { return number(value); }
    Json::Value operator()(float value) const {
        // 0.1, not 0.10000000149011612.
        return number(std::strtod(fmt::format("{}", value).c_str(), nullptr));
    }
    Json::Value operator()(const std::string& value) const { return value; }
    Json::Value operator()(const jmx::CompositeData& data) const {
        Json::Value out(Json::objectValue);
        for (const auto& item : data.items) {
            out[item.name] = to_json_value(item.value);
        }
        return out;
    }
    Json::Value operator()(const jmx::TabularData& data) const {
        return json_array(data.rows, *this);
    }
    Json::Value operator()(const jmx::Array& data) const {
        return json_array(data.elements, [](const auto& one) { return to_json_value(one); });
    }
    Json::Value operator()(const jmx::Other& other) const {
        return other.text.empty() ? other.class_name : other.text;
    }
};

// Of java.lang:type=Runtime: arguments like "-Dstore.password=x", properties as {"key","value"}.
void hide_secrets(Json::Value& value) {
    if (value.isString()) {
        value = shown_word(value.asString());
    } else if (value.isObject() && value.isMember("key") && value.isMember("value") &&
               value["key"].isString() && value["value"].isString()) {
        const auto key = value["key"].asString() + "=";
        value["value"] = shown_word(key + value["value"].asString()).substr(key.size());
    } else if (value.isArray()) {
        for (auto& element : value) {
            hide_secrets(element);
        }
    }
}

Json::Value to_value(const jmx::ShownAttribute& attribute, bool may_have_secrets) {
    Json::Value out;
    out["name"] = attribute.name;
    out["type"] = attribute.type;
    out["description"] = attribute.description;
    if (!attribute.value) {
        out["error"] = attribute.value.error().message;
        return out;
    }
    out["value"] = to_json_value(*attribute.value);
    if (may_have_secrets) {
        hide_secrets(out["value"]);
    }
    return out;
}

}  // namespace

Json::Value to_json_value(const jmx::Value& value) {
    return std::visit(ToJson{}, value.data);
}

Json::Value to_json_value(const jmx::BeanPage& page) {
    Json::Value out;
    out["matching"] = Json::UInt64{page.matching};
    out["beans"] = Json::arrayValue;
    for (const auto& bean : page.beans) {
        Json::Value shown;
        shown["name"] = bean.name.text;
        shown["class"] = bean.class_name;
        shown["description"] = bean.description;
        shown["attributes"] = Json::arrayValue;
        for (const auto& attribute : bean.attributes) {
            shown["attributes"].append(
                to_value(attribute, bean.name.canonical == "java.lang:type=Runtime"));
        }
        out["beans"].append(std::move(shown));
    }
    out["next"] = page.next.empty() ? Json::Value() : Json::Value(page.next);
    return out;
}

}  // namespace ballast::agent
