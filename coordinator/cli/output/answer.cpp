#include "coordinator/cli/output/answer.hpp"

#include <fmt/format.h>
#include <json/writer.h>
#include <yaml-cpp/emitter.h>
#include <yaml-cpp/emittermanip.h>
#include <yaml-cpp/null.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <string_view>

#include "common/base/text.hpp"
#include "common/base/utf8.hpp"

namespace ballast::cli {
namespace {

// jsoncpp would write 3.0, which a shell cannot compare with 3.
void drop_zero_fractions(Json::Value& value) {
    if (value.type() == Json::realValue && value.isInt64()) {
        value = value.asInt64();
    }
    for (auto& item : value) {
        drop_zero_fractions(item);
    }
}

std::string json_text(Json::Value answer, bool is_indented) {
    drop_zero_fractions(answer);
    Json::StreamWriterBuilder builder;
    builder["indentation"] = is_indented ? "  " : "";
    builder["enableYAMLCompatibility"] = is_indented;  // It leaves out the space before ':'.
    builder["emitUTF8"] = true;
    builder["precision"] = 15;  // With more digits, 8.2 would be 8.199999999999999.
    const auto written = Json::writeString(builder, answer);
    std::string out;
    for (std::string_view rest(written); !rest.empty();) {
        const char32_t code = take_code_point(rest).value_or(U'\uFFFD');
        if (code == '\n' && out.ends_with(": ")) {
            rest = trim(rest);  // An opening bracket stays on the line of its key.
        } else if (code >= 0x7F && code < 0xA0) {
            out += fmt::format("\\u{:04x}", static_cast<unsigned>(code));  // Terminals obey these.
        } else {
            append_utf8(out, code);
        }
    }
    return out + '\n';
}

// yaml-cpp would also leave "true", "5" and "2026-01-31" without quotes.
bool is_plain(std::string_view text) {
    constexpr std::array<std::string_view, 11> kReserved{
        "nan", "inf", "true", "false", "null", "yes", "no", "on", "off", "y", "n"};
    const auto is_harmless = [](unsigned char c) {
        return std::isalnum(c) != 0 || c == '.' || c == '_' || c == '-' || c == '/';
    };
    return !text.empty() && std::ranges::all_of(text, is_harmless) &&
           (std::isalpha(text.front()) != 0 || text.front() == '/') &&
           std::ranges::find(kReserved, to_lower(text)) == kReserved.end();
}

void emit_text(YAML::Emitter& out, const std::string& text) {
    // YAML 1.1 forbids DEL, and takes the two separators for line breaks.
    if (text.contains('\x7F') || text.contains("\u2028") || text.contains("\u2029")) {
        out << YAML::EscapeNonAscii;
    }
    if (!is_plain(text)) {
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

std::string structured_text(const Json::Value& answer, OutputFormat format) {
    if (format != OutputFormat::yaml) {
        return json_text(answer, true);
    }
    YAML::Emitter out;
    emit_yaml(out, answer);
    return std::string(out.c_str(), out.size()) + '\n';
}

std::string json_line(const Json::Value& answer) {
    return json_text(answer, false);
}

std::string stream_item(const Json::Value& answer, OutputFormat format) {
    return format == OutputFormat::json ? json_line(answer)
                                        : "---\n" + structured_text(answer, OutputFormat::yaml);
}

}  // namespace ballast::cli
