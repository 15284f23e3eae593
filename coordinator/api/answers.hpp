// What the API says of a view, as JSON. Pure: a view and a moment in, a document out.
#pragma once

#include <json/forwards.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/step.hpp"
#include "coordinator/plan/health/planned_restarts.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"

namespace ballast::coordinator {

// When an answer is given, by both clocks.
struct Moment {
    SteadyTime steady;
    WallTime wall;
};

// Seconds since the oldest fact in the view; empty while nothing is known at all. A node that is
// not heard any more makes the view as old as what it said last.
std::optional<double> age_seconds(const ClusterView& view, SteadyTime now);
// Members "as_of" (when the oldest fact was learnt) and "age_seconds", null while nothing is known.
void put_age(const ClusterView& view, Moment moment, Json::Value& answer);

Json::Value health_answer(const ClusterView& view, Moment moment,
                          const PlannedRestarts& planned = {});
Json::Value cluster_answer(const ClusterView& view, Moment moment);
Json::Value nodes_answer(const ClusterView& view, Moment moment);

struct TopicQuery {
    // Topics that have a partition in one of these troubles; none named: all topics.
    bool under_replicated = false;
    bool at_min_isr = false;
    bool under_min_isr = false;
    bool unavailable = false;
    std::size_t limit = 100;
    std::string after;  // the name that the last page ended with
};
Json::Value topics_answer(const ClusterView& view, Moment moment, const TopicQuery& query);

Json::Value blockers_value(const std::vector<Blocker>& blockers);
Json::Value may_stop_answer(const ClusterView& view, Moment moment, const MayStop& result);
Json::Value plan_answer(const ClusterView& view, Moment moment, const RollOptions& options,
                        const UpgradeCheck& upgrade = {});
// An object with a member for each feature.
Json::Value features_value(const std::vector<kafka::FeatureLevel>& levels);

// `last_step` is that of the operation that is not over yet; the others need none.
Json::Value operation_answer(const Operation& operation, const Step& last_step, Moment moment);
// The same for any operation of the book. One with stages shows the progress of its current child
// and the history of all its children.
Json::Value answer_with_children(const OperationBook& book, const Operation& operation,
                                 const Step& last_step, Moment moment);
// The newest one, with the end of its history; null where there was none yet.
Json::Value newest_operation_answer(const OperationBook& book, const Step& last_step,
                                    Moment moment);
// The newest first, each in a few words.
Json::Value operations_answer(const OperationBook& book);

}  // namespace ballast::coordinator
