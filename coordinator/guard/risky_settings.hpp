// The settings of topics, groups and brokers that can lose records.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace ballast::guard {

// A value that is not known is empty.
using SettingValue = std::optional<std::string>;

// Returns how the change can lose records, or an empty text. `key` is a topic's or a broker's. A
// value that is unknown or unreadable counts as the worst one.
std::string_view setting_risk(std::string_view key, const SettingValue& from,
                              const SettingValue& to);

// The same for a key of `kafka.config`, where an empty value means that the key is not set.
std::string_view configuration_risk(std::string_view key, const SettingValue& from,
                                    const SettingValue& to);

// Whether a key of a remote storage manager, without its prefix, says where the segments are.
bool names_remote_place(std::string_view plugin_key);

}  // namespace ballast::guard
