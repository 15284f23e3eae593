// The preview of each plan. Pure.
#pragma once

#include <string>

#include "coordinator/guard/changes.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast {

// Changes to Kafka's objects. The caller adds the effects.
Preview alteration_preview(std::string object, const guard::TopicChange& change);
Preview truncation_preview(const api::Truncation& plan);
Preview reset_preview(const api::GroupReset& plan);
Preview acl_preview(const guard::AclChange& change);
Preview quota_preview(const guard::QuotaChange& change);

// Operations.
Preview roll_preview(const api::Plan& plan);
Preview rebalance_preview(const api::RebalancePlan& plan);
Preview staged_preview(const api::StagedPlan& plan);
// `effects` are those of the settings and members. The file itself confirms those of declarations.
Preview diff_preview(const api::Diff& diff, const guard::Effects& effects);

}  // namespace ballast
