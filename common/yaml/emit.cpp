#include "common/yaml/emit.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <yaml-cpp/emitter.h>
#include <yaml-cpp/emittermanip.h>
#include <yaml-cpp/null.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <string_view>

#include "common/base/alphanumeric.hpp"
#include "common/base/text.hpp"

namespace ballast::yaml {
namespace {

// yaml-cpp would also leave "true", "5" and "2026-01-31" without quotes.
bool may_be_plain(std::string_view text) {
    constexpr std::array<std::string_view, 11> kReserved{
        "nan", "inf", "true", "false", "null", "yes", "no", "on", "off", "y", "n"};
    return !text.empty() && is_alphanumeric_or(text, "._-/") &&
           (std::isalpha(text.front()) != 0 || text.front() == '/') &&
           std::ranges::find(kReserved, to_lower(text)) == kReserved.end();
}

void emit_text(YAML::Emitter& out, const std::string& text) {
    // YAML 1.1 forbids DEL, and takes the two separators for line breaks.
    if (text.contains('\x7F') || text.contains("\u2028") || text.contains("\u2029")) {
        out << YAML::EscapeNonAscii;
    }
    if (!may_be_plain(text)) {
        out << YAML::DoubleQuoted;
    }
    out << text;
}

void emit_yaml(YAML::Emitter& out, const Json::Value& value) {
    if (value.isArray() || value.isObject()) {
        if (value.empty()) {
            out << YAML::Flow;
        }
        out << (value.isArray() ? YAML::BeginSeq : YAML::BeginMap);
        for (auto item = value.begin(); item != value.end(); ++item) {
            if (value.isObject()) {
                emit_text(out, item.name());
            }
            emit_yaml(out, *item);
        }
        out << (value.isArray() ? YAML::EndSeq : YAML::EndMap);
    } else if (value.isString()) {
        emit_text(out, value.asString());
    } else if (value.isNull()) {
        out << YAML::LowerNull << YAML::Null;
    } else {
        out << (value.type() == Json::realValue ? fmt::format("{}", value.asDouble())
                                                : value.asString());
    }
}

}  // namespace

std::string emit(const Json::Value& value) {
    YAML::Emitter out;
    emit_yaml(out, value);
    return std::string(out.c_str(), out.size()) + '\n';
}

}  // namespace ballast::yaml
