#include "coordinator/cli/topics/api_answers.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/display_width.hpp"
#include "common/base/json_array.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {

Result<Json::Value> call_all_pages(const ClusterChoice& choice, AdminCall call,
                                   std::initializer_list<const char*> arrays) {
    TRY(auto all, call_admin(choice, call));
    while (all["next"].isString()) {
        call.query["after"] = all["next"].asString();
        TRY(auto page, call_admin(choice, call));
        add_page(all, std::move(page), arrays);
    }
    return all;
}

void add_page(Json::Value& all, Json::Value page, std::initializer_list<const char*> arrays) {
    for (const auto* const name : arrays) {
        const Json::Path path(name);
        auto& earlier = path.make(all);
        for (auto& entry : path.make(page)) {
            earlier.append(std::move(entry));
        }
        path.make(page).swap(earlier);
    }
    auto& warnings = all["warnings"];
    for (const auto& warning : page["warnings"]) {
        if (std::find(warnings.begin(), warnings.end(), warning) == warnings.end()) {
            warnings.append(warning);
        }
    }
    page["warnings"].swap(warnings);
    all = std::move(page);
}

Json::Value pick_members(const Json::Value& object, std::initializer_list<const char*> names) {
    Json::Value members(Json::objectValue);
    for (const auto* const name : names) {
        members[name] = object[name];
    }
    return members;
}

Json::Value pick_from_each(const Json::Value& array, std::initializer_list<const char*> names) {
    return json_array(array, [&](const auto& object) { return pick_members(object, names); });
}

std::string number_cell(const Json::Value& number) {
    return number.isIntegral() ? std::to_string(number.asInt64()) : "-";
}

std::string number_or(const api::Maybe<std::int64_t>& number, const char* absent) {
    return number.is_set() ? std::to_string(*number) : absent;
}

void print_each_warning(Terminal& terminal, const Json::Value& warnings) {
    for (const auto& warning : warnings) {
        print_warning(terminal, printable(warning.asString()));
    }
}

std::optional<std::int64_t> read_timestamp(const Reader& read, const char* option) {
    return read.text(option).transform([](const std::string& moment) {
        const auto ago = parse_duration(moment);
        const auto time = ago ? SystemClock().wall() - *ago : *parse_rfc3339(moment);
        return std::max<std::int64_t>(time.time_since_epoch() / std::chrono::milliseconds{1}, 0);
    });
}

}  // namespace ballast::cli
