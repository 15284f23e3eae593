// What the API says of a view, as messages. Pure.
#pragma once

#include <json/forwards.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/contract/messages.hpp"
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
// Both are null while nothing is known.
struct Age {
    api::Maybe<std::string> as_of;  // The oldest fact was learnt then.
    api::Maybe<double> seconds;
    api::Maybe<std::string> not_checked;
};
Age age_of(const ClusterView& view, Moment moment);

template <class Answer>
Answer with_age(const ClusterView& view, Moment moment, Answer answer) {
    auto age = age_of(view, moment);
    answer.as_of = std::move(age.as_of);
    answer.age_seconds = age.seconds;
    answer.not_checked = std::move(age.not_checked);
    return answer;
}

api::Health health_answer(const ClusterView& view, Moment moment,
                          const PlannedRestarts& planned = {});
api::Cluster cluster_answer(const ClusterView& view, Moment moment);
api::Nodes nodes_answer(const ClusterView& view, Moment moment);

struct TopicQuery {
    // Topics that have a partition in one of these troubles; none named: all topics.
    bool under_replicated = false;
    bool at_min_isr = false;
    bool under_min_isr = false;
    bool unavailable = false;
    std::size_t limit = 100;
    std::string after;  // the name that the last page ended with
};
api::Topics topics_answer(const ClusterView& view, Moment moment, const TopicQuery& query);

std::vector<api::Blocker> blocker_messages(const std::vector<Blocker>& blockers);
api::MayStop may_stop_answer(const ClusterView& view, Moment moment, const MayStop& result);
api::Plan plan_answer(const ClusterView& view, Moment moment, const RollOptions& options,
                      const UpgradeCheck& upgrade = {});
// An object with a member for each feature.
Json::Value features_value(const std::vector<kafka::FeatureLevel>& levels);

// `last_step` is that of the operation that is not over yet; the others need none.
api::Operation operation_answer(const Operation& operation, const Step& last_step, Moment moment);
// The same for any operation of the book. One with stages shows the progress of its current child
// and the history of all its children.
api::Operation answer_with_children(const OperationBook& book, const Operation& operation,
                                    const Step& last_step, Moment moment);
// The newest one, with the end of its history; empty where there was none yet.
std::optional<api::Operation> newest_operation_answer(const OperationBook& book,
                                                      const Step& last_step, Moment moment);
// The newest first, each in a few words.
api::Operations operations_answer(const OperationBook& book);

}  // namespace ballast::coordinator
