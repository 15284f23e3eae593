#include "coordinator/preview/preview.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <span>
#include <utility>

#include <set>
#include "common/base/advice.hpp"
#include "common/base/collect.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"

namespace ballast {

void add_objection(Preview& preview, Objection objection) {
    const auto is_same = [&](const Objection& other) {
        return other.code == objection.code && other.message == objection.message;
    };
    if (objection.code == "NOTHING_TO_DO") {
        preview.changes_nothing = true;
        preview.summary = {std::move(objection.message)};
    } else if (std::ranges::none_of(preview.refusals, is_same)) {
        preview.refusals.push_back(std::move(objection));
    }
}

void add_objection(Preview& preview, const Error& error) {
    add_objection(preview, Objection{error.code, error.message, advised_member(error)});
}

void add_table(Preview& preview, PreviewTable table) {
    constexpr std::size_t kMostRows = 10'000;
    if (table.rows.size() > kMostRows) {
        preview.notes.push_back("the table leaves out " +
                                counted(table.rows.size() - kMostRows, "row"));
        table.rows.resize(kMostRows);
    }
    preview.tables.push_back(std::move(table));
}

void add_effects(Preview& preview, const guard::Effects& effects) {
    auto& listed = preview.effects.edit();
    std::set<std::string> warned(preview.warnings.begin(), preview.warnings.end());
    for (const auto& effect : effects) {
        listed.push_back(effect_message(effect));
        const bool needs_flag = effect.needs_consent() && !effect.can_be_asked();
        if (effect.kind == guard::EffectKind::loses_records) {
            preview.losses.push_back(effect.description());
        } else if (!needs_flag && warned.insert(effect.message).second) {
            preview.warnings.push_back(effect.message);
        }
        if (!effect.needs_consent()) {
            continue;
        }
        const auto& row = row_of(effect.risk());
        if (needs_flag) {
            add_objection(preview, Objection{row.code, effect.message, row.member});
        } else if (std::ranges::count(preview.accepts, row.member) == 0) {
            preview.confirmation +=
                fmt::format("{}This change {}.", preview.accepts.empty() ? "" : " ", row.harm);
            preview.accepts.emplace_back(row.member);
        }
    }
}

void add_part(Preview& preview, const Preview& part) {
    for (const auto lines : {&Preview::summary, &Preview::steps, &Preview::restarts,
                             &Preview::notes, &Preview::warnings}) {
        std::ranges::copy(part.*lines, std::back_inserter(preview.*lines));
    }
    std::ranges::copy(part.tables, std::back_inserter(preview.tables));
    for (const auto& objection : part.refusals) {
        add_objection(preview, objection);
    }
}

api::Effect effect_message(const guard::Effect& effect) {
    return {.id = effect.id(),
            .kind = std::string(to_string(effect.kind)),
            .object = effect.object,
            .key = effect.key,
            .message = effect.message,
            .needs_consent = effect.needs_consent(),
            .risk = effect.risk() == Risk::none ? "" : row_of(effect.risk()).member,
            .intended = effect.is_intended};
}

guard::Effect effect_of_message(const api::Effect& effect) {
    const auto risk = risk_of_member(*effect.risk);
    return {
        .kind = risk == Risk::loss ? guard::EffectKind::loses_records : guard::EffectKind::warning,
        .object = effect.object,
        .key = effect.key,
        .message = effect.message,
        .asks = risk,
        .is_intended = *effect.intended,
        .is_optional = !*effect.needs_consent};
}

void add_effects(api::Names& warnings, api::Maybe<std::vector<api::Effect>>& messages,
                 const guard::Effects& effects) {
    std::set<std::string_view> warned;  // Several ACLs can have the same effect.
    auto& listed = messages.edit();
    for (const auto& effect : effects) {
        listed.push_back(effect_message(effect));
        if (effect.kind != guard::EffectKind::loses_records &&
            warned.insert(effect.message).second) {
            warnings.push_back(effect.message);
        }
    }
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
    if (key.ends_with(".ms") && *number > 0 && *number < kCentury) {
        if (*number < 1000) {
            return fmt::format("{}ms", *number);
        }
        const auto text = format_duration(std::chrono::milliseconds{*number});
        const auto first_unit = text.substr(0, text.find_first_of("dhms") + 1);
        return text.substr(first_unit.size()).starts_with('0') ? first_unit : text;
    }
    if (key.ends_with("_byte_rate")) {  // It is given in decimal units as often as in binary ones.
        constexpr std::int64_t kMega = 1'000'000;
        return *number >= kMega && *number % kMega == 0 ? fmt::format("{} MB/s", *number / kMega)
                                                        : rounded_size(*number) + "/s";
    }
    if (*number >= 1024 && key.ends_with(".bytes")) {
        return rounded_size(*number);
    }
    return {};
}

std::string setting_with_units(std::string_view key, const std::string& value) {
    const auto readable = setting_in_units(key, value);
    return readable.empty() ? value : fmt::format("{} ({})", readable, value);
}

}  // namespace ballast
