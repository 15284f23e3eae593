#include "coordinator/cli/output/answer.hpp"

#include <fmt/format.h>
#include <json/writer.h>

#include <string_view>

#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/yaml/emit.hpp"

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

}  // namespace

std::string structured_text(const Json::Value& answer, OutputFormat format) {
    return format == OutputFormat::yaml ? yaml::emit(answer) : json_text(answer, true);
}

std::string json_line(const Json::Value& answer) {
    return json_text(answer, false);
}

std::string stream_item(const Json::Value& answer, OutputFormat format) {
    return format == OutputFormat::json ? json_line(answer) : "---\n" + yaml::emit(answer);
}

}  // namespace ballast::cli
