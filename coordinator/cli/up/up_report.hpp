// What `up` reports at the end: the next steps for a person, and the result for `-o json`.
#pragma once

#include <json/value.h>

#include <string>
#include <vector>

#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"
#include "coordinator/cli/up/readiness_verdict.hpp"

namespace ballast::cli {

// The bootstrap servers and the commands to try next.
std::string next_steps_after_up(const std::string& cluster, const std::vector<NodeIdentity>& nodes,
                                const document::Document& document);

// One element of `nodes` in the result.
Json::Value to_result(const NodeWatch& node);

}  // namespace ballast::cli
