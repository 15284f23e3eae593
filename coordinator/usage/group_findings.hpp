// The findings about consumer groups that do not advance. Pure.
#pragma once

#include <json/forwards.h>

#include <string>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/usage/lag_tracker.hpp"

namespace ballast::coordinator {

// Of each code. The last finding counts the remaining groups.
inline constexpr std::size_t kMostGroupFindings = 20;

// `the consumer group "billing"`. A client chooses the name, which can be any text.
std::string the_group(const std::string& name);
// The name as an argument of a command, or GROUP if it cannot be shown as it is.
std::string group_argument(const std::string& name);
// Cuts the findings of one code to kMostGroupFindings. `others` describes the rest.
void limit_group_findings(std::vector<Notice>& notices, std::string_view others);

std::vector<Notice> stalled_group_notices(const std::vector<GroupLag>& groups);
std::vector<Notice> unassigned_partition_notices(const std::vector<GroupLag>& groups);

// Adds the stalls to a group in the list or to its description. `groups` is sorted by name.
void add_stalls(const std::vector<GroupLag>& groups, Json::Value& group);

}  // namespace ballast::coordinator
