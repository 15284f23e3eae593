// Kafka's gauges of distress: one row for each, with its rule, its finding and its advice. Pure.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "agent/symptoms/log_digest.hpp"
#include "common/agent_api/symptoms.hpp"

namespace ballast::agent {

struct Gauge {
    std::string_view bean = {};  // It may be a pattern.
    std::string_view attribute = "Value";
};

// The keys are the log directory or collector of each bean, or else empty. A gauge that
// this Kafka lacks, or that could not be read, has no values.
struct GaugeReading {
    SteadyTime at{};
    std::map<std::string, double> values = {};
    std::map<std::string, double> details = {};  // only those that are not 0
    bool lacks_details = false;                  // They could not all be read in time.

    double sum() const;
};
using GaugeHistory = std::deque<GaugeReading>;  // oldest first

struct GaugeAlarm {
    std::string measured;  // for the finding's {measured}
    bool is_harmless = false;
    double raised_limit = 0;  // for the advice's {limit}
};

struct GaugeRow {
    Gauge gauge;
    Gauge detail = {};  // It is read while the gauge is not 0.
    // The history is not empty, and its newest reading is fresh.
    std::optional<GaugeAlarm> (*rule)(const GaugeHistory&, const SymptomSubject&);
    const char* code;
    const char* severity;
    std::string_view finding;
    std::string_view advice;              // It may have {node}, {id}, {pid} and {limit}.
    std::string_view advice_in_pod = {};  // It replaces `advice` in Kubernetes.
};

std::span<const GaugeRow> gauge_rows();

class GaugeHistories {
  public:
    // There is one reading for each row.
    void add(std::vector<GaugeReading> readings);
    std::vector<agent_api::Symptom> symptoms(const SymptomSubject& node, const LogDigest& log,
                                             SteadyTime now) const;
    std::optional<double> produce_ms(SteadyTime now) const;
    bool completes_writes(SteadyTime now) const;
    std::optional<SteadyTime> last_read() const { return last_read_; }

  private:
    std::vector<GaugeHistory> rows_;
    std::optional<SteadyTime> last_read_;

    const GaugeHistory* current(std::string_view bean, SteadyTime now) const;
};

}  // namespace ballast::agent
