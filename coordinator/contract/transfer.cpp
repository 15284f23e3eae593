#include "coordinator/contract/transfer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "common/base/text.hpp"

namespace ballast::api {
namespace {

std::string pointer_of(const Cursor& at) {
    return at.parent == nullptr ? ""
                                : pointer_of(*at.parent) + "/" +
                                      (at.key != nullptr ? at.key : std::to_string(at.index));
}

template <class T>
void transfer_plain(Cursor& at, T& value, bool (Json::Value::*has_type)() const, const char* type) {
    if (at.target != nullptr) {
        *at.target = value;
    } else if ((at.source->*has_type)()) {
        value = at.source->as<T>();
    } else {
        at.refuse(fmt::format("expected {}", type));
    }
}

std::string broken_rule(const Json::Value& value, const Rule& rule) {
    if (value.isInt64() && (value.asInt64() < rule.least || value.asInt64() > rule.most)) {
        return rule.most == Rule().most
                   ? fmt::format("must be at least {}", rule.least)
                   : fmt::format("must be an integer from {} to {}", rule.least, rule.most);
    }
    const auto choices = split(rule.choices, ' ');
    if (rule.choices.empty() || !value.isString() ||
        std::ranges::count(choices, value.asString()) > 0) {
        return {};
    }
    return fmt::format("must be {} or {}", fmt::join(choices.begin(), choices.end() - 1, ", "),
                       choices.back());
}

}  // namespace

void Cursor::refuse(std::string_view why) const {
    if (!*error) {
        *error = Error{ErrorKind::invalid, fmt::format("{}: {}", pointer_of(*this), why), {}};
    }
}

void Cursor::enter_object(std::string_view known) const {
    if (target != nullptr) {
        *target = Json::objectValue;
    } else if (!source->isObject()) {
        refuse("expected an object");
    } else if (is_strict && !known.empty()) {
        const auto names = split(known, ' ');
        for (const auto& name : source->getMemberNames()) {
            if (std::ranges::count(names, name) == 0) {
                Cursor{.error = error, .parent = this, .key = name.c_str()}.refuse(
                    "unknown member");
            }
        }
    }
}

Cursor member_cursor(const Cursor& object, const char* key) {
    Cursor at{.error = object.error, .is_strict = object.is_strict, .parent = &object, .key = key};
    if (object.target != nullptr) {
        at.target = &(*object.target)[Json::StaticString(key)];
    } else if (object.source->isObject()) {
        at.source = object.source->find(key, key + std::strlen(key));
    }
    return at;
}

bool may_read(const Cursor& at, const Rule& rule) {
    if (at.source == nullptr || at.source->isNull()) {
        return false;
    }
    if (const auto why = at.is_strict ? broken_rule(*at.source, rule) : ""; !why.empty()) {
        at.refuse(why);
    }
    return true;
}

std::size_t enter_array(const Cursor& at, std::size_t size) {
    if (at.target != nullptr) {
        *at.target = Json::arrayValue;
        return size;
    }
    if (!at.source->isArray()) {
        at.refuse("expected an array");
        return 0;
    }
    return at.source->size();
}

Cursor element_cursor(const Cursor& array, std::size_t index) {
    const bool writes = array.target != nullptr;
    return {.source = writes ? nullptr : &(*array.source)[static_cast<Json::ArrayIndex>(index)],
            .target = writes ? &array.target->append(Json::Value()) : nullptr,
            .error = array.error,
            .is_strict = array.is_strict,
            .parent = &array,
            .index = index};
}

void transfer(Cursor& at, std::string& value) {
    transfer_plain(at, value, &Json::Value::isString, "a string");
}

void transfer(Cursor& at, std::int64_t& value) {
    // JSON Schema counts 1.0 as an integer. From 2^53, such a number may have been rounded.
    if (at.is_strict && at.source->type() == Json::realValue &&
        std::abs(at.source->asDouble()) >= 0x1p53) {
        at.refuse("expected an integer");
    }
    transfer_plain(at, value, &Json::Value::isInt64, "an integer");
}

void transfer(Cursor& at, double& value) {
    transfer_plain(at, value, &Json::Value::isNumeric, "a number");
}

void transfer(Cursor& at, bool& value) {
    transfer_plain(at, value, &Json::Value::isBool, "true or false");
}

void transfer(Cursor& at, Json::Value& value) {
    if (at.target != nullptr) {
        *at.target = value;
    } else {
        value = *at.source;
    }
}

void transfer(Cursor& at, TextMap& value) {
    at.enter_object("");
    if (at.target != nullptr) {
        for (const auto& [key, text] : value) {
            (*at.target)[key] = text;
        }
    } else if (at.source->isObject()) {
        for (auto entry = at.source->begin(); entry != at.source->end(); ++entry) {
            const auto key = entry.name();
            Cursor text{.source = &*entry, .error = at.error, .parent = &at, .key = key.c_str()};
            transfer(text, value[key]);
        }
    }
}

}  // namespace ballast::api
