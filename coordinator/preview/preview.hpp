// What a change would do, in the words that the CLI and the dashboard both show. Pure.
#pragma once

#include <json/forwards.h>

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace ballast {

struct PreviewTable {
    std::vector<std::string> columns;
    std::vector<std::vector<std::string>> rows = {};  // Those that change come first.
};

struct Objection {
    std::string code;
    std::string message;
    std::string option = {};  // This member of the request lifts the refusal.
    bool operator==(const Objection&) const = default;
};

// The members are in the order in which they are shown.
struct Preview {
    std::string object = {};                // "topic orders"
    std::vector<std::string> summary = {};  // These sentences have the totals.
    std::vector<PreviewTable> tables = {};
    std::vector<std::string> steps = {};
    std::vector<std::string> restarts = {};  // These nodes restart.
    std::vector<std::string> notes = {};
    std::vector<std::string> warnings = {};
    std::vector<std::string> losses = {};  // Each has its amount.
    std::string confirmation = {};         // Why the user must confirm the change, if at all.
    std::vector<Objection> refusals = {};
    std::vector<std::string> accepts = {};  // A confirmation sets these members of the request.
    bool changes_nothing = false;

    // Adds the refusal once. The code NOTHING_TO_DO sets `changes_nothing` instead.
    void refuse(Objection objection);
    void refuse(const Error& error);
    void require_confirmation(std::string_view why, std::string_view member = {});
    // Keeps the object.
    void append(const Preview& other);
};

// A table keeps its first 10,000 rows, and a note counts the others.
Json::Value to_json_value(const Preview& preview);
Preview preview_from_json(const Json::Value& preview);

// Returns "7d" or "1.0 GiB" for a setting in milliseconds or bytes, and otherwise an empty text.
std::string setting_in_units(std::string_view key, std::string_view value);
// Returns "7d (604800000)", or only the value if it has no unit.
std::string setting_with_units(std::string_view key, const std::string& value);

}  // namespace ballast
