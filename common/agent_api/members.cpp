#include "common/agent_api/members.hpp"

#include <charconv>

#include "common/base/json_range.hpp"

namespace ballast::agent_api {

std::unexpected<Error> unknown_word(std::string_view word) {
    return fail(ErrorKind::invalid,
                fmt::format("'{}' is not known to this version of Ballast", word));
}

MemberReader::MemberReader(const Json::Value& json, std::string pointer)
    : json_(json), pointer_(std::move(pointer)), view_(json, pointer_) {}

void MemberReader::if_any(const char* name, std::optional<Json::Value>& value) {
    if (begin(name) && json_.isObject() && json_.isMember(name)) {
        value = json_[name];
    }
}

void MemberReader::if_any(const char* name, std::optional<TextMap>& value) {
    if (begin(name) && json_.isObject() && json_.isMember(name)) {
        result_ = read_member(name, value);
    }
}

void MemberReader::within(const char* name, int& value, int least, int most) {
    const auto number = integer_within(member(name), least, most);
    if (begin(name) && !number) {
        result_ = wrong(name, fmt::format("must be an integer from {} to {}", least, most));
    }
    value = number.value_or(value);
}

void MemberReader::as_hex(const char* name, std::uint64_t& value) {
    std::string text;
    (*this)(name, text);
    const char* const end = text.data() + text.size();
    const bool prefixed = text.starts_with("0x");
    const auto parsed = std::from_chars(text.data() + (prefixed ? 2 : 0), end, value, 16);
    check(prefixed && parsed.ec == std::errc{} && parsed.ptr == end, name,
          "expected a number like 0x5000000a2");
}

bool MemberReader::has(const char* name, bool /*is_written*/) {
    return begin(name) && view_.has(name);
}

void MemberReader::check(bool is_valid, const char* name, std::string_view problem) {
    if (result_ && !is_valid) {
        result_ = wrong(name, problem);
    }
}

void MemberReader::no_others() {
    if (!json_.isObject()) {
        result_ = fail(ErrorKind::invalid, pointer_ + ": expected an object");
        return;
    }
    for (const auto& name : json_.getMemberNames()) {
        if (std::ranges::find(named_, name) == named_.end()) {
            result_ = wrong(name, "unknown member");
            return;
        }
    }
}

bool MemberReader::begin(const char* name) {
    named_.emplace_back(name);
    return result_.has_value();
}

const Json::Value& MemberReader::member(const char* name) const {
    return json_.isObject() ? json_[name] : Json::Value::nullSingleton();
}

std::string MemberReader::pointer_to(std::string_view name) const {
    return fmt::format("{}/{}", pointer_, name);
}

std::unexpected<Error> MemberReader::wrong(std::string_view name, std::string_view problem) const {
    return fail(ErrorKind::invalid, fmt::format("{}: {}", pointer_to(name), problem));
}

Result<void> MemberReader::read_member(const char* name, std::string& value) const {
    TRY(value, view_.string(name));
    return {};
}

Result<void> MemberReader::read_member(const char* name, std::filesystem::path& value) const {
    TRY(value, view_.string(name));
    return {};
}

Result<void> MemberReader::read_member(const char* name, std::vector<std::string>& value) const {
    TRY(value, view_.strings(name));
    return {};
}

Result<void> MemberReader::read_member(const char* name, TextSet& value) const {
    TRY(const auto texts, view_.strings(name));
    value = {texts.begin(), texts.end()};
    return {};
}

Result<void> MemberReader::read_member(const char* name, bool& value) const {
    TRY(value, view_.boolean_or(name, false));
    return {};
}

Result<void> MemberReader::read_member(const char* name, double& value) const {
    if (!member(name).isNumeric()) {
        return wrong(name, "expected a number");
    }
    value = member(name).asDouble();
    return {};
}

Result<void> MemberReader::read_member(const char* name, WallTime& value) const {
    TRY(const auto text, view_.string(name));
    TRY(value, parse_rfc3339(text));
    return {};
}

Result<void> MemberReader::read_member(const char* name, std::optional<WallTime>& value) const {
    return member(name) == "" ? Result<void>{} : read_member(name, value.emplace());
}

Result<void> MemberReader::read_member(const char* name, Json::Value& value) const {
    value = member(name);
    return {};
}

}  // namespace ballast::agent_api
