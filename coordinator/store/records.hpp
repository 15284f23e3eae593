// What the coordinator remembers beside its journal. A record is never removed.
#pragma once

#include <array>
#include <cstdint>
#include <utility>

namespace ballast::coordinator {

enum class Record : std::uint8_t {
    live_settings,         // The dynamic broker settings that Ballast has set.
    applied_declarations,  // What was applied, overridden and revoked.
};

// The code of a refused write that would succeed with a smaller record.
inline constexpr const char* kRecordTooLarge = "RECORD_TOO_LARGE";

// For compatibility, records are stored beside the exports, under these names.
inline constexpr std::array kRecordKeys{"live-settings", "applied-declarations"};

inline const char* key_of(Record record) {
    return kRecordKeys.at(std::to_underlying(record));
}

}  // namespace ballast::coordinator
