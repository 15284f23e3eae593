// What a change would do, as the CLI, the dashboard and the API all show it. Pure.
//
// What a preview says about losses and consents follows from its effects alone, and the request is
// judged by the same effects. So the two cannot disagree.
#pragma once

#include <string>
#include <string_view>

#include "coordinator/contract/messages.hpp"
#include "coordinator/guard/effect.hpp"

namespace ballast {

using api::Preview;
using api::PreviewTable;
using Objection = api::PreviewRefusal;

// A refused declaration holds up nothing else in its file.
inline bool refuses_one_declaration(const Objection& objection) {
    return objection.code == "DECLARATION_REFUSED";
}

// Adds the refusal once. The code NOTHING_TO_DO sets `changes_nothing` instead.
void add_objection(Preview& preview, Objection objection);
void add_objection(Preview& preview, const Error& error);
// It keeps the first 10,000 rows, and a note counts the others.
void add_table(Preview& preview, PreviewTable table);
// Each effect becomes a loss or a warning, and a confirmation or a refusal if it needs a consent.
void add_effects(Preview& preview, const guard::Effects& effects);
// Adds all but the object and the effects.
void add_part(Preview& preview, const Preview& part);

api::Effect effect_message(const guard::Effect& effect);
// The result has what decides about its consent, but not its ID.
guard::Effect effect_of_message(const api::Effect& effect);

// Gives an answer its `effects`, and adds those that lose no records to its `warnings`.
void add_effects(api::Names& warnings, api::Maybe<std::vector<api::Effect>>& messages,
                 const guard::Effects& effects);

// Returns "7d" or "1.0 GiB" for a setting in milliseconds or bytes, and otherwise an empty text.
std::string setting_in_units(std::string_view key, std::string_view value);
// Returns "7d (604800000)", or only the value if it has no unit.
std::string setting_with_units(std::string_view key, const std::string& value);

}  // namespace ballast
