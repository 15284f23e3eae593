// The formats that `-o` selects.
#pragma once

#include <cstdint>

namespace ballast::cli {

enum class OutputFormat : std::uint8_t { table, wide, text, json, yaml };

constexpr bool is_structured(OutputFormat format) {
    return format == OutputFormat::json || format == OutputFormat::yaml;
}

}  // namespace ballast::cli
