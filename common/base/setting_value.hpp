// The values of Kafka's settings, as Kafka reads them.
#pragma once

#include <string>
#include <string_view>

namespace ballast {

// Java's String.trim() also removes control characters.
std::string_view java_trim(std::string_view text);

// Returns one spelling for all the texts that Kafka reads as the same value of a topic setting.
std::string canonical_setting(std::string_view value);

// Converts "7d" for a key that ends in .ms, and "10GiB" for one that ends in .bytes. Any other
// value is returned unchanged, for Kafka to check.
std::string in_kafka_units(std::string_view key, const std::string& value);

}  // namespace ballast
