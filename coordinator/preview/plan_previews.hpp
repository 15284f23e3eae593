// The preview of each plan, from the JSON that its route returns. Pure.
#pragma once

#include <json/forwards.h>

#include "coordinator/preview/preview.hpp"

namespace ballast {

// Changes to Kafka's objects. The schemas are TopicAlteration or GroupAlteration, Truncation,
// GroupReset, GroupDeletion, CreatedAcls or RemovedAcls, and QuotaResult.
Preview alteration_preview(const Json::Value& plan);
Preview truncation_preview(const Json::Value& plan);
Preview reset_preview(const Json::Value& plan);
Preview group_deletion_preview(const Json::Value& plan);
Preview acl_preview(const Json::Value& plan);
Preview quota_preview(const Json::Value& plan);

// Operations. The schemas are Plan, RebalancePlan, Diff and StagedPlan.
Preview roll_preview(const Json::Value& plan);
Preview rebalance_preview(const Json::Value& plan);
Preview diff_preview(const Json::Value& diff);
Preview staged_preview(const Json::Value& plan);

// The first table of diff_preview(), from the member `changes`.
PreviewTable change_table(const Json::Value& changes);

// Returns what the user must confirm in a plan with `effects`, or an empty text. Weaker security
// does not count, because a confirmation does not accept it.
std::string harm_to_confirm(const Json::Value& plan);

}  // namespace ballast
