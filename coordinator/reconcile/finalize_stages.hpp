// What the stage that finalizes a Kafka upgrade shares with its action and with the CLI.
#pragma once

#include <string>
#include <string_view>

namespace ballast::coordinator {

// If Kafka refuses a level, the action reports two items: the error's code and its message.
inline constexpr std::string_view kRaiseFeatures = "raise-features";

// "metadata.version: 21 -> 25", as the operation's history has it.
std::string feature_change_text(std::string_view feature, int before, int after);

}  // namespace ballast::coordinator
