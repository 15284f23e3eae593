#include "coordinator/preview/preview.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <span>
#include <utility>

#include "common/base/advice.hpp"
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"

namespace ballast {
namespace {

using PreviewLines = std::vector<std::string> Preview::*;

constexpr auto kPreviewLines =
    std::to_array<std::pair<const char*, PreviewLines>>({{"summary", &Preview::summary},
                                                         {"steps", &Preview::steps},
                                                         {"restarts", &Preview::restarts},
                                                         {"notes", &Preview::notes},
                                                         {"warnings", &Preview::warnings},
                                                         {"losses", &Preview::losses},
                                                         {"accepts", &Preview::accepts}});

}  // namespace

void Preview::refuse(Objection objection) {
    if (objection.code == "NOTHING_TO_DO") {
        changes_nothing = true;
        summary = {std::move(objection.message)};
    } else if (std::ranges::count(refusals, objection) == 0) {
        refusals.push_back(std::move(objection));
    }
}

void Preview::refuse(const Error& error) {
    refuse(Objection{error.code, error.message, advised_member(error)});
}

void Preview::require_confirmation(std::string_view why, std::string_view member) {
    confirmation.append(confirmation.empty() ? "" : " ").append(why);
    if (!member.empty()) {
        accepts.emplace_back(member);
    }
}

void Preview::append(const Preview& other) {
    for (const auto& [name, lines] : kPreviewLines) {
        std::ranges::copy(other.*lines, std::back_inserter(this->*lines));
    }
    std::ranges::copy(other.tables, std::back_inserter(tables));
    if (!other.confirmation.empty()) {
        require_confirmation(other.confirmation);
    }
    for (const auto& objection : other.refusals) {
        refuse(objection);
    }
}

Json::Value to_json_value(const Preview& preview) {
    constexpr std::size_t kMostRows = 10'000;
    auto out = json_object({{"object", preview.object},
                            {"confirmation", preview.confirmation},
                            {"changes_nothing", preview.changes_nothing},
                            {"tables", Json::arrayValue}});
    for (const auto& [name, lines] : kPreviewLines) {
        out[name] = text_array(preview.*lines);
    }
    for (const auto& [columns, rows] : preview.tables) {
        const auto shown = std::span(rows).first(std::min(rows.size(), kMostRows));
        auto& table = out["tables"].append(Json::objectValue);
        table["columns"] = text_array(columns);
        table["rows"] = json_array(shown, [](const auto& row) { return text_array(row); });
        if (shown.size() < rows.size()) {
            out["notes"].append(
                fmt::format("the table leaves out {}", counted(rows.size() - kMostRows, "row")));
        }
    }
    out["refusals"] = json_array(preview.refusals, [](const Objection& one) {
        return json_object({{"code", one.code}, {"message", one.message}, {"option", one.option}});
    });
    return out;
}

Preview preview_from_json(const Json::Value& preview) {
    const auto texts = [](const Json::Value& list) {
        return to_vector(list, &Json::Value::asString);
    };
    Preview out{.object = preview["object"].asString(),
                .confirmation = preview["confirmation"].asString(),
                .changes_nothing = preview["changes_nothing"].asBool()};
    for (const auto& [name, lines] : kPreviewLines) {
        out.*lines = texts(preview[name]);
    }
    for (const auto& table : preview["tables"]) {
        out.tables.push_back({texts(table["columns"]), to_vector(table["rows"], texts)});
    }
    for (const auto& one : preview["refusals"]) {
        out.refusals.push_back(
            {one["code"].asString(), one["message"].asString(), one["option"].asString()});
    }
    return out;
}

std::string setting_in_units(std::string_view key, std::string_view value) {
    constexpr std::int64_t kCentury = std::int64_t{100} * 365 * 86'400'000;
    const auto number = parse_integer(trim(value));
    if (!number) {
        return {};
    }
    if (*number == -1 && key.contains("retention.") && !key.contains("local.")) {
        return "unlimited";
    }
    if (key.ends_with(".ms") && *number >= 1000 && *number < kCentury) {
        const auto text = format_duration(std::chrono::milliseconds{*number});
        const auto first_unit = text.substr(0, text.find_first_of("dhms") + 1);
        return text.substr(first_unit.size()).starts_with('0') ? first_unit : text;
    }
    if (*number >= 1024 && (key.ends_with(".bytes") || key.ends_with("_byte_rate"))) {
        return rounded_size(*number) + (key.ends_with("_rate") ? "/s" : "");
    }
    return {};
}

std::string setting_with_units(std::string_view key, const std::string& value) {
    const auto readable = setting_in_units(key, value);
    return readable.empty() ? value : fmt::format("{} ({})", readable, value);
}

}  // namespace ballast
