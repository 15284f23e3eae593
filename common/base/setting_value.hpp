// The values of Kafka's settings, as Kafka reads them.
#pragma once

#include <string>
#include <string_view>

namespace ballast {

// Returns one spelling for all the texts that Kafka reads as the same value of a topic setting.
std::string canonical_setting(std::string_view value);

}  // namespace ballast
