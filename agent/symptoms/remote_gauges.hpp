// The rules for the gauges of tiered storage. Pure.
#pragma once

#include "agent/symptoms/gauge_table.hpp"

namespace ballast::agent {

// For a count of errors. Kafka repeats an upload every 30 s, and one failure alone is routine.
std::optional<GaugeAlarm> keeps_counting(const GaugeHistory& history, const SymptomSubject& node);

std::optional<GaugeAlarm> lag_keeps_growing(const GaugeHistory& history,
                                            const SymptomSubject& node);

// An upload that hangs counts no error, and Kafka updates the lag only after it. The gauge is the
// idle share of the upload threads, and the detail counts the uploads that have begun.
std::optional<GaugeAlarm> uploads_hang(const GaugeHistory& history, const SymptomSubject& node);

// The gauge counts timeouts, which are routine while the detail, the bytes that were read, rises.
std::optional<GaugeAlarm> reads_expire(const GaugeHistory& history, const SymptomSubject& node);

}  // namespace ballast::agent
