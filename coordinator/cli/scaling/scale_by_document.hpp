// A document in which a number of nodes is all that differs means `ballast scale`.
#pragma once

#include <json/value.h>

#include <optional>

#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/cli/scaling/scale_command.hpp"

namespace ballast::cli {

// Of the coordinator's answer to /v1/diff, which refuses every such number. Empty: something else
// differs.
std::optional<ScaleOptions> scale_meant(const Json::Value& diff, const document::Document& wanted);

// That answer, as `scale` judges it.
Json::Value judged_as_scale(Json::Value diff, const ScaleOptions& options,
                            const Result<void>& may_begin);

}  // namespace ballast::cli
