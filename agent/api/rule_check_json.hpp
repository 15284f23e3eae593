// POST /v1/metrics/check: what was found about a rule file, as JSON. Pure.
#pragma once

#include <json/forwards.h>

#include <span>

#include "agent/metrics/collection/rule_trial.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// It leaves out the name of the file.
Json::Value problem_json(const document::Problem& problem);

// {"valid":false,"problems":[{"line","column","key","message","hint"}]}.
Json::Value wrong_rules(std::span<const document::Problem> problems);

// {"valid":true,"problems":[],"warnings":[as above],"beans","checked","values","unmatched",
// "samples","read_seconds","metrics":[{"name","type","help","samples","example"}],"metrics_in_all",
// "rules":[{"line","pattern","tried","matched","samples","seconds","failure"}],"findings":[text]}.
// `metrics` are the first 5,000.
Json::Value checked_rules(std::span<const document::Problem> warnings,
                          const metrics::RuleTrial& trial);

}  // namespace ballast::agent
