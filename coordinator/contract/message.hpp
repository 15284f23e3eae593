// The base of the API's messages. Each object in api/schemas is a struct of the same name in the
// generated messages.hpp, so a member that is renamed there breaks the build.
#pragma once

#include <json/value.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::api {

using TextMap = std::map<std::string, std::string>;
using Names = std::vector<std::string>;

// A member that can be absent or null. It then reads as the schema's default, or as empty.
template <class T>
class Maybe {
  public:
    Maybe() = default;
    // NOLINTBEGIN(google-explicit-constructor): A member is given as its value.
    Maybe(T value) : value_(std::move(value)), state_(State::set) {}
    Maybe(const char* text)
        requires std::same_as<T, std::string>
        : Maybe(T(text)) {}
    Maybe(std::nullopt_t /*none*/) : state_(State::null) {}
    template <class Other>
    Maybe(const std::optional<Other>& value) : Maybe(value ? Maybe(*value) : std::nullopt) {}
    // NOLINTEND(google-explicit-constructor)

    static Maybe absent(T fallback) {
        Maybe member(std::move(fallback));
        member.state_ = State::absent;
        return member;
    }

    bool is_set() const { return state_ == State::set; }
    bool is_null() const { return state_ == State::null; }
    const T& operator*() const { return value_; }
    const T* operator->() const { return &value_; }
    std::optional<T> optional() const { return is_set() ? std::optional(value_) : std::nullopt; }
    void set_null() { state_ = State::null; }
    // Makes the member present.
    T& edit() {
        state_ = State::set;
        return value_;
    }

  private:
    enum class State : std::uint8_t { absent, null, set };

    T value_{};
    State state_ = State::absent;
};

// Leaves an empty text or list out, or makes it null where the schema allows that.
template <class T>
Maybe<T> if_any(T value) {
    return value.empty() ? std::nullopt : Maybe<T>(std::move(value));
}

// A place in the JSON that a message is read from or written to.
struct Cursor {
    const Json::Value* source = nullptr;
    Json::Value* target = nullptr;
    std::optional<Error>* error = nullptr;  // It gets the first one.
    bool is_strict = false;
    const Cursor* parent = nullptr;
    const char* key = nullptr;  // An element of an array has only its index.
    std::size_t index = 0;

    // `known` lists the only members that a request may have, unless it is empty.
    void enter_object(std::string_view known) const;
    void refuse(std::string_view why) const;
};

template <class Message>
Json::Value write(const Message& message) {
    Json::Value json;
    Cursor at{.target = &json};
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): Writing changes nothing.
    transfer(at, const_cast<Message&>(message));
    return json;
}

// Reads an answer, which may be from another version, so members can be missing or unknown.
// Errors: invalid, for a member of another type.
template <class Message>
Result<Message> read(const Json::Value& json, bool is_strict = false) {
    Message message;
    std::optional<Error> error;
    Cursor at{.source = &json, .error = &error, .is_strict = is_strict};
    transfer(at, message);
    if (error) {
        return std::unexpected(*std::move(error));
    }
    return message;
}

template <class Message>
Result<Message> read(const Result<Json::Value>& answer) {
    return answer ? read<Message>(*answer) : std::unexpected(answer.error());
}

// Also refuses missing and unknown members, and numbers and words that the schema excludes.
template <class Message>
Result<Message> read_request(const Json::Value& json) {
    return read<Message>(json, true);
}

}  // namespace ballast::api
