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

void print_each_warning(Terminal& terminal, const Json::Value& warnings) {
    for (const auto& warning : warnings) {
        print_warning(terminal, printable(warning.asString()));
    }
}

bool weakens_security(const Json::Value& plan) {
    const auto& effects = plan["effects"];
    return std::any_of(effects.begin(), effects.end(), [](const Json::Value& effect) {
        return effect["kind"] == "weakens_security";
    });
}

void accept_losses(Json::Value& request, const Json::Value& plan, bool has_yes) {
    request["accept_loss"] = has_yes;
    for (const auto& effect : plan["effects"]) {
        if (effect["needs_consent"].asBool()) {
            request["accept_effects"].append(effect["id"]);
        }
    }
}

void print_new_warnings(Terminal& terminal, const Json::Value& plan, const Json::Value& answer) {
    const std::set<Json::Value> shown(plan["warnings"].begin(), plan["warnings"].end());
    for (const auto& warning : answer["warnings"]) {
        if (!shown.contains(warning)) {
            print_warning(terminal, printable(warning.asString()));
        }
    }
}

}  // namespace ballast::cli
