// Structs as JSON objects. A struct names its members once, for writing and for reading:
//     void members(auto& json, Finding& finding) { json("code", finding.code); ... }
#pragma once

#include <fmt/format.h>
#include <json/value.h>

#include <charconv>
#include <concepts>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/json.hpp"
#include "common/base/json_range.hpp"

namespace ballast::agent_api {

template <class T>
concept IsOptional = requires(T value) { value.has_value(); };
template <class T>
concept IsDuration = requires(T value) { value.count(); };
template <class T>
concept IsList = requires(T value) { value.emplace_back(); };
template <class T>
concept IsPlain = std::same_as<T, std::string> || std::same_as<T, bool> || std::same_as<T, double>;
using TextMap = std::map<std::string, std::string>;

class MemberWriter {
  public:
    // null for an optional one that is empty, but "" for a time.
    void operator()(const char* name, auto& value) { out_[name] = to_value(value); }
    // Left out where it is empty.
    void if_any(const char* name, auto& value) {
        if (value) {
            out_[name] = to_value(*value);
        }
    }
    void required(const char* name, auto& value) { (*this)(name, value); }
    void within(const char* name, int value, int /*least*/, int /*most*/) { out_[name] = value; }
    void with_millis(const char* name, WallTime time) { out_[name] = to_rfc3339(time, true); }
    void as_hex(const char* name, std::uint64_t value) { out_[name] = fmt::format("{:#x}", value); }

    template <class T>
    static Json::Value to_value(T& value) {
        if constexpr (IsPlain<T> || std::same_as<T, Json::Value>) {
            return value;
        } else if constexpr (std::same_as<T, TextMap>) {
            Json::Value object(Json::objectValue);
            for (const auto& [key, text] : value) {
                object[key] = text;
            }
            return object;
        } else if constexpr (std::unsigned_integral<T>) {
            return Json::UInt64{value};
        } else if constexpr (std::integral<T>) {
            return Json::Int64{value};
        } else if constexpr (IsDuration<T>) {
            return Json::Int64{value.count()};
        } else if constexpr (std::same_as<T, WallTime>) {
            return to_rfc3339(value);
        } else if constexpr (IsOptional<T>) {
            constexpr bool kIsTime = std::same_as<T, std::optional<WallTime>>;
            return value ? to_value(*value) : kIsTime ? Json::Value("") : Json::Value();
        } else if constexpr (IsList<T>) {
            Json::Value list(Json::arrayValue);
            for (auto& element : value) {
                list.append(to_value(element));
            }
            return list;
        } else {
            MemberWriter writer;
            members(writer, value);
            return std::move(writer.out_);
        }
    }

  private:
    Json::Value out_{Json::objectValue};
};

// Members that are missing or null stay as they are; of another type they are errors.
class MemberReader {
  public:
    template <class T>
    static Result<void> read_object(const Json::Value& json, const JsonView& view, T& value) {
        MemberReader reader(json, view);
        members(reader, value);
        return std::move(reader.result_);
    }

    void operator()(const char* name, auto& value) {
        if (result_ && view_.has(name)) {
            result_ = read(name, value);
        }
    }
    void if_any(const char* name, auto& value) { (*this)(name, value); }
    // These two see a null, too: whoever gets the value judges it, and a map refuses it.
    void if_any(const char* name, std::optional<Json::Value>& value) {
        if (json_.isMember(name)) {
            value = json_[name];
        }
    }
    void if_any(const char* name, std::optional<TextMap>& value) {
        if (json_.isMember(name)) {
            required(name, value);
        }
    }
    void required(const char* name, auto& value) {
        if (result_) {
            result_ = read(name, value);
        }
    }
    void within(const char* name, int& value, int least, int most) {
        if (const auto number = integer_within(json_[name], least, most)) {
            value = *number;
        } else if (result_) {
            result_ = fail(ErrorKind::invalid,
                           fmt::format("/{}: must be an integer from {} to {}", name, least, most));
        }
    }
    void with_millis(const char* name, WallTime& time) { (*this)(name, time); }
    // "0x5000000a2": JSON's numbers hold 53 bits.
    void as_hex(const char* name, std::uint64_t& value) {
        std::string text;
        (*this)(name, text);
        const char* const end = text.data() + text.size();
        const bool prefixed = text.starts_with("0x");
        const auto parsed = std::from_chars(text.data() + (prefixed ? 2 : 0), end, value, 16);
        if (result_ && (!prefixed || parsed.ec != std::errc{} || parsed.ptr != end)) {
            result_ = bad(name, "a number like 0x5000000a2");
        }
    }

  private:
    const Json::Value& json_;
    const JsonView& view_;
    Result<void> result_;

    MemberReader(const Json::Value& json, const JsonView& view) : json_(json), view_(view) {}

    static std::unexpected<Error> bad(const char* name, std::string_view wanted) {
        return fail(ErrorKind::invalid, fmt::format("/{}: expected {}", name, wanted));
    }

    template <class T>
    Result<void> read(const char* name, T& value) const {
        if constexpr (std::same_as<T, std::string>) {
            TRY(value, view_.string(name));
        } else if constexpr (std::same_as<T, std::vector<std::string>>) {
            TRY(value, view_.strings(name));
        } else if constexpr (std::same_as<T, TextMap>) {
            TRY(const auto object, view_.object(name));
            for (const auto& key : json_[name].getMemberNames()) {
                TRY(value[key], object.string(key.c_str()));
            }
        } else if constexpr (std::same_as<T, bool>) {
            TRY(value, view_.boolean_or(name, false));
        } else if constexpr (std::same_as<T, double>) {
            if (!json_[name].isNumeric()) {
                return bad(name, "a number");
            }
            value = json_[name].asDouble();
        } else if constexpr (std::integral<T>) {
            TRY(const auto number, view_.integer(name));
            if (!std::in_range<T>(number)) {
                return bad(name, "a number in the allowed range");
            }
            value = static_cast<T>(number);
        } else if constexpr (IsDuration<T>) {
            TRY(const auto number, view_.integer(name));
            value = T{number};
        } else if constexpr (std::same_as<T, WallTime>) {
            TRY(const auto text, view_.string(name));
            TRY(value, parse_rfc3339(text));
        } else if constexpr (std::same_as<T, std::optional<WallTime>>) {
            return json_[name] == "" ? Result<void>{} : read(name, value.emplace());
        } else if constexpr (IsOptional<T>) {
            return read(name, value.emplace());
        } else if constexpr (IsList<T>) {
            TRY(const auto views, view_.objects(name));
            for (const auto& view : views) {
                const auto index = static_cast<Json::ArrayIndex>(value.size());
                TRY_VOID(read_object(json_[name][index], view, value.emplace_back()));
            }
        } else {
            TRY(const auto view, view_.object(name));
            return read_object(json_[name], view, value);
        }
        return {};
    }
};

// Errors: invalid.
template <class T>
Result<T> read_message(std::string_view text, JsonLimits limits = {}) {
    TRY(const auto json, parse_json(text, limits));
    T value;
    TRY_VOID(MemberReader::read_object(json, JsonView(json), value));
    return value;
}

}  // namespace ballast::agent_api
