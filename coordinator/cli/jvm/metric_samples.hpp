// What an agent's /metrics says, sample by sample. Pure.
// Source: prometheus.io/docs/instrumenting/exposition_formats (text format 0.0.4).
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/cli/logs/line_pattern.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

struct MetricSample {
    std::string node;
    std::string line;  // as it came: "kafka_log_log_size{topic=\"a\"} 3.0"
};

struct MetricFamily {
    std::string type;  // "gauge"; empty: it was not told
    std::string help;  // as written: "\\" and "\n" are escaped
    std::vector<MetricSample> samples;
};

// By name.
using MetricFamilies = std::map<std::string, MetricFamily>;

// Adds the samples of a node whose whole line has the pattern. Errors: invalid, with the line.
Result<void> add_samples(MetricFamilies& families, const std::string& node, std::string_view text,
                         const LinePattern& pattern);

struct SampleParts {
    std::string name;
    std::vector<std::pair<std::string, std::string>> labels;  // without escapes
    std::string value;                                        // "1.0", "NaN", "+Inf"
};
// Errors: invalid.
Result<SampleParts> take_apart(std::string_view line);

// Prometheus' text, with the node in front of each sample where `several` were asked; or
// {"samples":[{"node","name","type","help","labels":{},"value"}]}.
std::string render_samples(const MetricFamilies& families, bool several, OutputFormat format,
                           const Terminal& terminal);

}  // namespace ballast::cli
