// Structs as JSON objects. A struct names its members once, for writing and for reading:
//     void members(auto& json, Finding& finding) { json("code", finding.code); ... }
// That function is found by its argument, so it belongs in the struct's namespace and not in an
// unnamed one, and the whole program may have only one for each struct. Include this header in
// .cpp files only.
#pragma once

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <concepts>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/json.hpp"

namespace ballast::agent_api {

template <class T>
concept IsOptional = requires(T value) { value.has_value(); };
template <class T>
concept IsDuration = requires { T::zero(); };
template <class T>
concept IsList = requires(T value) { value.emplace_back(); };
template <class T>
concept IsMap = requires { typename T::mapped_type; };
template <class T>
concept IsPlain = std::same_as<T, std::string> || std::same_as<T, bool> || std::same_as<T, double>;
template <class T>
concept IsConverted = requires(T form) { form.store(form.value); };
template <class T>
concept IsEntries = requires(T form) { form.entry_members; };
using TextMap = std::map<std::string, std::string>;
using TextSet = std::set<std::string>;

// A value that JSON has in another form. `store` makes that form, and `parse` gives the value
// back, plain or as a Result.
template <class T, class Store, class Parse>
struct Converted {
    T& value;
    Store store;
    Parse parse;
};

// A map as an array of objects. `entry_members(json, key, value)` names the members of each.
template <class Map, class EntryMembers>
struct Entries {
    Map& value;
    EntryMembers entry_members;
};

inline auto in_millis(WallTime& time) {
    return Converted{time, [](WallTime at) { return to_rfc3339(at, true); }, parse_rfc3339};
}

// null if there is no time.
inline auto in_millis(std::optional<WallTime>& time) {
    return Converted{time,
                     [](const std::optional<WallTime>& at) {
                         return at ? std::optional(to_rfc3339(*at, true)) : std::nullopt;
                     },
                     [](const std::optional<std::string>& text) { return parse_rfc3339(*text); }};
}

// An integer or an enum that is brought into its range instead of being refused.
template <class T>
auto clamped(T& value, std::int64_t least, std::int64_t most) {
    return Converted{
        value, [](T number) { return static_cast<std::int64_t>(number); },
        [=](std::int64_t number) { return static_cast<T>(std::clamp(number, least, most)); }};
}

std::unexpected<Error> unknown_word(std::string_view word);

// An enum as the word that to_string() gives. `parse` returns a Result or an optional.
template <class T>
auto as_word(T& value, auto parse) {
    return Converted{value, [](T known) { return std::string(to_string(known)); },
                     [parse](const std::string& word) -> Result<T> {
                         if constexpr (std::same_as<decltype(parse(word)), std::optional<T>>) {
                             const auto known = parse(word);
                             return known ? Result<T>(*known) : unknown_word(word);
                         } else {
                             return parse(word);
                         }
                     }};
}

// An enum as the word at its place in `words`. Other words are errors, unless `otherwise` is given.
template <class T>
auto one_of(T& value, const auto& words, std::optional<std::type_identity_t<T>> otherwise = {}) {
    return Converted{
        value, [&words](T known) { return std::string(words.at(static_cast<std::size_t>(known))); },
        [&words, otherwise](const std::string& word) -> Result<T> {
            const auto found = std::ranges::find(words, word);
            if (found != words.end()) {
                return static_cast<T>(found - words.begin());
            }
            return otherwise ? Result<T>(*otherwise) : unknown_word(word);
        }};
}

class MemberWriter {
  public:
    // A `members` function may change its struct only if this is true.
    static constexpr bool kReads = false;

    // null for an optional one that is empty, but "" for a time.
    void operator()(const char* name, auto&& value) { out_[name] = to_value(value); }
    // Left out if it is empty, zero or false, or a struct that has only its defaults.
    void if_any(const char* name, auto&& value) {
        if (!is_blank(value)) {
            (*this)(name, value);
        }
    }
    void required(const char* name, auto&& value) { (*this)(name, value); }
    void within(const char* name, int value, int /*least*/, int /*most*/) { out_[name] = value; }
    void with_millis(const char* name, WallTime time) { out_[name] = to_rfc3339(time, true); }
    void as_hex(const char* name, std::uint64_t value) { out_[name] = fmt::format("{:#x}", value); }
    // An object that has no struct of its own: `inner_members(json)` names its members.
    void object(const char* name, auto inner_members) { out_[name] = write(inner_members); }
    // Members that a pair of functions puts into this object, and reads from it.
    void delegate(auto& value, auto put, auto /*read_value*/) { put(value, out_); }
    // The condition for members that are there only at times. A reader looks for `name` instead.
    static bool has(const char* /*name*/, bool is_written) { return is_written; }
    void check(bool /*is_valid*/, const char* /*name*/, std::string_view /*problem*/) {}
    void no_others() {}

    template <class T>
    static Json::Value to_value(T& value) {
        if constexpr (IsPlain<T> || std::same_as<T, Json::Value>) {
            return value;
        } else if constexpr (std::same_as<T, std::filesystem::path>) {
            return value.string();
        } else if constexpr (IsConverted<T>) {
            auto stored = value.store(value.value);
            return to_value(stored);
        } else if constexpr (IsEntries<T>) {
            Json::Value list(Json::arrayValue);
            for (auto& entry : value.value) {
                auto key = entry.first;
                list.append(write(
                    [&](MemberWriter& json) { value.entry_members(json, key, entry.second); }));
            }
            return list;
        } else if constexpr (IsMap<T>) {
            Json::Value object(Json::objectValue);
            for (auto& [key, element] : value) {
                object[key] = to_value(element);
            }
            return object;
        } else if constexpr (std::same_as<T, TextSet>) {
            return text_array({value.begin(), value.end()});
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
            return write([&](MemberWriter& json) { members(json, value); });
        }
    }

    static Json::Value write(auto object_members) {
        MemberWriter writer;
        object_members(writer);
        return std::move(writer.out_);
    }

  private:
    Json::Value out_{Json::objectValue};

    template <class T>
    static bool is_blank(const T& value) {
        if constexpr (IsConverted<T> || IsEntries<T>) {
            return is_blank(value.value);
        } else if constexpr (IsOptional<T>) {
            return !value;
        } else if constexpr (requires { value.empty(); }) {
            return value.empty();
        } else {
            return value == T{};
        }
    }
};

// Members that are missing or null stay as they are; of another type they are errors. An error
// names the member by its JSON pointer.
class MemberReader {
  public:
    static constexpr bool kReads = true;

    // `pointer` is the place of `json` in its document.
    static Result<void> read(const Json::Value& json, std::string pointer, auto object_members) {
        MemberReader reader(json, std::move(pointer));
        object_members(reader);
        return std::move(reader.result_);
    }

    void operator()(const char* name, auto&& value) {
        if (begin(name) && view_.has(name)) {
            result_ = read_member(name, value);
        }
    }
    void if_any(const char* name, auto&& value) { (*this)(name, value); }
    // These two see a null, too: whoever gets the value judges it, and a map refuses it.
    void if_any(const char* name, std::optional<Json::Value>& value);
    void if_any(const char* name, std::optional<TextMap>& value);
    // Even so, a missing array is empty and a missing boolean is false.
    void required(const char* name, auto&& value) {
        if (begin(name)) {
            result_ = read_member(name, value);
        }
    }
    void within(const char* name, int& value, int least, int most);
    void with_millis(const char* name, WallTime& time) { (*this)(name, time); }
    // "0x5000000a2": JSON's numbers hold 53 bits.
    void as_hex(const char* name, std::uint64_t& value);
    // The object is required.
    void object(const char* name, auto inner_members) {
        if (begin(name)) {
            result_ = read_inner(name, inner_members);
        }
    }
    void delegate(auto& value, auto /*put*/, auto read_value) {
        if (result_) {
            result_ = read_delegated(value, read_value);
        }
    }
    bool has(const char* name, bool is_written);
    // Fails with "/name: problem" unless the member is valid.
    void check(bool is_valid, const char* name, std::string_view problem);
    // Refuses the members that were not named above. That error goes before any other.
    void no_others();

  private:
    const Json::Value& json_;
    std::string pointer_;
    JsonView view_;
    std::vector<std::string_view> named_;
    Result<void> result_;

    MemberReader(const Json::Value& json, std::string pointer);

    // Returns false after an error.
    bool begin(const char* name);
    const Json::Value& member(const char* name) const;
    std::string pointer_to(std::string_view name) const;
    std::unexpected<Error> wrong(std::string_view name, std::string_view problem) const;

    Result<void> read_member(const char* name, std::string& value) const;
    Result<void> read_member(const char* name, std::filesystem::path& value) const;
    Result<void> read_member(const char* name, std::vector<std::string>& value) const;
    Result<void> read_member(const char* name, TextSet& value) const;
    Result<void> read_member(const char* name, bool& value) const;
    Result<void> read_member(const char* name, double& value) const;
    Result<void> read_member(const char* name, WallTime& value) const;
    Result<void> read_member(const char* name, std::optional<WallTime>& value) const;
    Result<void> read_member(const char* name, Json::Value& value) const;

    Result<void> read_delegated(auto& value, auto read_value) const {
        TRY(value, read_value(json_));
        return {};
    }

    Result<void> read_inner(const char* name, auto inner_members) const {
        TRY_VOID(view_.object(name));
        return read(member(name), pointer_to(name), inner_members);
    }

    Result<void> read_each(const char* name, auto element_members) const {
        TRY_VOID(view_.objects(name));
        const auto& list = member(name);
        for (Json::ArrayIndex i = 0; i < list.size(); ++i) {
            TRY_VOID(read(list[i], pointer_to(name) + "/" + std::to_string(i), element_members));
        }
        return {};
    }

    template <class T>
    Result<void> read_member(const char* name, T& value) const {
        if constexpr (IsConverted<T>) {
            decltype(value.store(value.value)) stored{};
            TRY_VOID(read_member(name, stored));
            Result<std::remove_reference_t<decltype(value.value)>> parsed = value.parse(stored);
            if (!parsed) {
                return wrong(name, parsed.error().message);
            }
            value.value = *std::move(parsed);
        } else if constexpr (IsEntries<T>) {
            using Map = std::remove_reference_t<decltype(value.value)>;
            return read_each(name, [&](MemberReader& json) {
                std::pair<typename Map::key_type, typename Map::mapped_type> entry;
                value.entry_members(json, entry.first, entry.second);
                value.value[entry.first] = std::move(entry.second);
            });
        } else if constexpr (IsMap<T>) {
            return read_inner(name, [&](MemberReader& json) {
                for (const auto& key : json.json_.getMemberNames()) {
                    if (json.result_) {
                        json.result_ = json.read_member(key.c_str(), value[key]);
                    }
                }
            });
        } else if constexpr (std::integral<T>) {
            TRY(const auto number, view_.integer(name));
            if (!std::in_range<T>(number)) {
                return wrong(name, "expected a number in the allowed range");
            }
            value = static_cast<T>(number);
        } else if constexpr (IsDuration<T>) {
            TRY(const auto number, view_.integer(name));
            value = T{number};
        } else if constexpr (IsOptional<T>) {
            return read_member(name, value.emplace());
        } else if constexpr (IsList<T>) {
            return read_each(name,
                             [&](MemberReader& json) { members(json, value.emplace_back()); });
        } else {
            return read_inner(name, [&](MemberReader& json) { members(json, value); });
        }
        return {};
    }
};

template <class T>
Json::Value to_object(const T& value) {
    // The cast is safe, because writing changes nothing.
    return MemberWriter::to_value(const_cast<T&>(value));
}

// Errors: invalid.
Result<void> read_object(const Json::Value& json, auto& value, std::string pointer = {}) {
    return MemberReader::read(json, std::move(pointer),
                              [&](MemberReader& reader) { members(reader, value); });
}

template <class T>
Result<T> from_object(const Json::Value& json, std::string pointer = {}) {
    T value{};
    TRY_VOID(read_object(json, value, std::move(pointer)));
    return value;
}

template <class T>
Result<T> read_message(std::string_view text, JsonLimits limits = {}) {
    TRY(const auto json, parse_json(text, limits));
    return from_object<T>(json);
}

}  // namespace ballast::agent_api
