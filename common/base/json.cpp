#include "common/base/json.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <memory>
#include <utility>

#include "common/base/json_values.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"

namespace ballast {
namespace {

// jsoncpp's strict mode still takes a comment before a key or a closing brace, and raw control
// characters in strings.
std::size_t find_comment_or_control(std::string_view text) {
    bool in_string = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (in_string && c == '\\') {
            ++i;
        } else if (c == '"') {
            in_string = !in_string;
        } else if (in_string ? static_cast<unsigned char>(c) < 0x20 : c == '/') {
            return i;
        }
    }
    return std::string_view::npos;
}

std::unexpected<Error> not_json(std::string_view why) {
    return fail(ErrorKind::invalid, fmt::format("not JSON: {}", why));
}

std::unexpected<Error> json_syntax_error(std::int64_t line, std::int64_t column,
                                         std::string_view why) {
    return not_json(fmt::format("syntax error at line {}, column {}: {}", line, column, why));
}

// jsoncpp reports "* Line 1, Column 2\n  Missing '}' or object member name\n". Its text may quote
// the input, which can be a secret.
std::unexpected<Error> from_jsoncpp(std::string_view errors) {
    constexpr std::array<std::pair<std::string_view, std::string_view>, 9> kReasons{{
        {"Duplicate key", "this key appears twice"},
        {"is not a number", "this number is invalid or too large"},
        {"Syntax error: value", "expected a value"},
        {"Missing '}' or object member name", "expected a key in double quotes"},
        {"Missing ':'", "expected ':' after the key"},
        {"Missing ',' or '}'", "expected ',' or '}'"},
        {"Missing ',' or ']'", "expected ',' or ']'"},
        {"Extra non-whitespace", "unexpected text after the end of the JSON value"},
        {"either an array or an object", "expected an object or an array"},
    }};
    const auto first = errors.substr(0, errors.find("\n* Line "));
    const auto number_after = [&](std::string_view label) {
        const auto rest = first.substr(std::min(first.find(label) + label.size(), first.size()));
        return parse_integer(rest.substr(0, rest.find_first_of(",\n"))).value_or(1);
    };
    const auto* const reason = std::ranges::find_if(
        kReasons, [&](const auto& known) { return first.contains(known.first); });
    return json_syntax_error(
        number_after("Line "), number_after("Column "),
        reason == kReasons.end() ? "this string has an invalid escape sequence" : reason->second);
}

// Building a reader takes longer than parsing a line of a log.
Json::CharReader& strict_reader(unsigned depth) {
    thread_local std::map<unsigned, std::unique_ptr<Json::CharReader>> readers;
    auto& reader = readers[depth];
    if (!reader) {
        Json::CharReaderBuilder builder;
        Json::CharReaderBuilder::strictMode(&builder.settings_);
        builder["stackLimit"] = depth;
        reader.reset(builder.newCharReader());
    }
    return *reader;
}

}  // namespace

bool has_more_json_values(std::string_view text, std::size_t most) {
    std::size_t values = 1;
    bool in_string = false;
    for (std::size_t i = 0; i < text.size() && values <= most; ++i) {
        const char c = text[i];
        if (in_string && c == '\\') {
            ++i;
        } else if (c == '"') {
            in_string = !in_string;
        } else if (!in_string && (c == ',' || c == '[' || c == '{')) {
            ++values;
        }
    }
    return values > most;
}

Result<Json::Value> parse_json(std::string_view text, JsonLimits limits) {
    if (text.size() > limits.bytes) {
        return fail(ErrorKind::invalid,
                    fmt::format("the JSON input is larger than {} bytes", limits.bytes));
    }
    if (trim(text).empty()) {
        return not_json("the input is empty");
    }
    if (!is_valid_utf8(text)) {
        return not_json("the input is not valid UTF-8");
    }
    if (const auto at = find_comment_or_control(text); at != std::string_view::npos) {
        const auto before = text.substr(0, at);
        return json_syntax_error(std::ranges::count(before, '\n') + 1,
                                 std::ssize(before.substr(before.rfind('\n') + 1)) + 1,
                                 text[at] == '/'
                                     ? "unexpected '/'; JSON has no comments"
                                     : "a string is not closed, or contains a control character");
    }
    Json::Value value;
    std::string errors;
    try {
        if (!strict_reader(limits.depth)
                 .parse(text.data(), text.data() + text.size(), &value, &errors)) {
            return from_jsoncpp(errors);
        }
    } catch (const Json::Exception&) {
        return not_json(fmt::format("the input is nested more than {} levels deep", limits.depth));
    }
    return value;
}

JsonView::JsonView(const Json::Value& value, std::string pointer)
    : value_(&value), pointer_(std::move(pointer)) {}

const Json::Value* JsonView::find(const char* key) const {
    return value_->isObject() ? value_->find(key, key + std::string_view(key).size()) : nullptr;
}

std::unexpected<Error> JsonView::bad(const char* key, std::string_view wanted) const {
    return fail(ErrorKind::invalid, fmt::format("{}/{}: expected {}", pointer_, key, wanted));
}

bool JsonView::has(const char* key) const {
    const auto* found = find(key);
    return found != nullptr && !found->isNull();
}

Result<std::string> JsonView::string(const char* key) const {
    const auto* found = find(key);
    if (found == nullptr || !found->isString()) {
        return bad(key, "a string");
    }
    return found->asString();
}

Result<std::string> JsonView::string_or(const char* key, std::string fallback) const {
    return has(key) ? string(key) : std::move(fallback);
}

Result<std::int64_t> JsonView::integer(const char* key) const {
    const auto* found = find(key);
    // JSON Schema counts 1.0 as an integer. From 2^53, such a number may have been rounded.
    if (found == nullptr || !found->isInt64() ||
        (found->type() == Json::realValue && std::abs(found->asDouble()) >= 0x1p53)) {
        return bad(key, "an integer");
    }
    return found->asInt64();
}

Result<std::int64_t> JsonView::integer_or(const char* key, std::int64_t fallback) const {
    return has(key) ? integer(key) : fallback;
}

Result<bool> JsonView::boolean_or(const char* key, bool fallback) const {
    if (!has(key)) {
        return fallback;
    }
    const auto* found = find(key);
    if (!found->isBool()) {
        return bad(key, "true or false");
    }
    return found->asBool();
}

Result<JsonView> JsonView::object(const char* key) const {
    const auto* found = find(key);
    if (found == nullptr || !found->isObject()) {
        return bad(key, "an object");
    }
    return JsonView(*found, pointer_ + "/" + key);
}

Result<std::vector<JsonView>> JsonView::objects(const char* key) const {
    std::vector<JsonView> out;
    if (!has(key)) {
        return out;
    }
    const auto* found = find(key);
    if (!found->isArray()) {
        return bad(key, "an array of objects");
    }
    for (Json::ArrayIndex i = 0; i < found->size(); ++i) {
        if (!(*found)[i].isObject()) {
            return bad(key, "an array of objects");
        }
        out.emplace_back((*found)[i], fmt::format("{}/{}/{}", pointer_, key, i));
    }
    return out;
}

Result<std::vector<std::string>> JsonView::strings(const char* key) const {
    std::vector<std::string> out;
    if (!has(key)) {
        return out;
    }
    const auto* found = find(key);
    if (!found->isArray()) {
        return bad(key, "an array of strings");
    }
    for (Json::ArrayIndex i = 0; i < found->size(); ++i) {
        if (!(*found)[i].isString()) {
            return bad(key, "an array of strings");
        }
        out.push_back((*found)[i].asString());
    }
    return out;
}

Result<void> JsonView::only(std::initializer_list<std::string_view> keys) const {
    if (!value_->isObject()) {
        return fail(ErrorKind::invalid, pointer_ + ": expected an object");
    }
    for (const auto& name : value_->getMemberNames()) {
        if (std::ranges::find(keys, name) == keys.end()) {
            return fail(ErrorKind::invalid, fmt::format("{}/{}: unknown member", pointer_, name));
        }
    }
    return {};
}

}  // namespace ballast
