// Reads and writes the members of messages. Only the generated code includes this.
#pragma once

#include <cstring>
#include <limits>

#include "coordinator/contract/message.hpp"

namespace ballast::api {

// What the schema says about a member.
struct Rule {
    bool is_required = false;
    bool is_nullable = false;
    std::int64_t least = std::numeric_limits<std::int64_t>::min();
    std::int64_t most = std::numeric_limits<std::int64_t>::max();
    std::string_view choices = {};  // They are separated by blanks.
};

void transfer(Cursor& at, std::string& value);
void transfer(Cursor& at, std::int64_t& value);
void transfer(Cursor& at, double& value);
void transfer(Cursor& at, bool& value);
void transfer(Cursor& at, Json::Value& value);
void transfer(Cursor& at, TextMap& value);

// The source of the result is null if the member is absent.
Cursor member_cursor(const Cursor& object, const char* key);
// Returns whether the member has a value that follows the rule.
bool may_read(const Cursor& at, const Rule& rule);
// Returns the number of elements, which is `size` when writing.
std::size_t enter_array(const Cursor& at, std::size_t size);
Cursor element_cursor(const Cursor& array, std::size_t index);

template <class T>
void transfer(Cursor& at, std::vector<T>& list) {
    list.resize(enter_array(at, list.size()));
    for (std::size_t i = 0; i < list.size(); ++i) {
        auto element = element_cursor(at, i);
        transfer(element, list[i]);
    }
}

template <class T>
void member(const Cursor& object, const char* key, T& value, const Rule& rule) {
    auto at = member_cursor(object, key);
    if (at.target != nullptr || may_read(at, rule)) {
        transfer(at, value);
    } else if (at.is_strict && rule.is_required) {
        at.source = &Json::Value::nullSingleton();
        transfer(at, value);  // It names the type that is missing.
    }
}

template <class T>
void member(const Cursor& object, const char* key, Maybe<T>& value, const Rule& rule) {
    if (object.target != nullptr) {
        if (value.is_set()) {
            member(object, key, value.edit(), rule);
        } else if (rule.is_nullable && (rule.is_required || value.is_null())) {
            member_cursor(object, key);
        }
    } else if (auto at = member_cursor(object, key); may_read(at, rule)) {
        transfer(at, value.edit());
    } else if (at.source != nullptr) {
        value.set_null();
    }
}

}  // namespace ballast::api
