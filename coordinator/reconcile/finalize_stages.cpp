// Finalizes a Kafka upgrade in KRaft mode. Goal::step is the minor version, such as "4.2".
#include "coordinator/reconcile/finalize_stages.hpp"

#include <fmt/format.h>

#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

Decision raise_feature_levels(const StageInput& input) {
    auto decision = perform(input, {.name = kRaiseFeatures}, "raising the feature levels");
    return decision.is_done() && !decision.items.empty()
               ? Decision::fail(decision.items.front(), decision.items.back())
               : decision;
}

}  // namespace

std::string feature_change_text(std::string_view feature, int before, int after) {
    return fmt::format("{}: {} -> {}", feature, before, after);
}

std::vector<Stage> finalize_stages(const Goal& /*goal*/) {
    return {{"features", "raise the feature levels, one at a time", raise_feature_levels}};
}

Decision cancel_finalize(const StageInput& input) {
    return Decision::done(input.stage.attempts == 0
                              ? "no feature level was changed"
                              : "any feature levels that were already raised stay raised");
}

}  // namespace ballast::coordinator
