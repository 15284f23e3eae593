// The operations of a cluster, and what may be done to them: one at a time acts. Pure.
#pragma once

#include <chrono>
#include <deque>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/guard/effect.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/operation.hpp"
#include "coordinator/plan/changes/migration.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/placement/rebalance_plan.hpp"

namespace ballast::coordinator {

struct OperationRequest {
    Work work;
    RebalanceOptions rebalance = {};  // what makes the moves
    Moves moves = {};
    std::string reason;
    std::chrono::seconds progress_deadline{900};
    bool supersede = false;  // take the place of an operation that has no node in hand
    std::string by;
    std::string key;  // Idempotency-Key: asked again with it, the first answer is given again
    MigrationGoal goal = MigrationGoal::kraft;
    std::optional<Staged> staged = {};
    std::string parent = {};
    std::string digest = {};  // of the request's body, if it has a key
    bool accepts_scale = false;
    bool accepts_metadata_changes = false;
    guard::Consent consent = {};
    std::string warning = {};  // for the operation's history
    bool is_session = false;   // A browser session asks for it.
    // Whoever asks finds its operation again by this, so that the reason is only for people.
    std::string subject = {};
    std::vector<std::string> reset_keys = {};
    bool is_file = false;  // It applies a whole cluster.yaml, and so is no consent to a scaling.
    RestOfFile rest = {};
    ErrorKeys accepted_errors = {};
};

// Whether it is unfinished and can block other operations.
bool is_in_foreground(const Operation& operation);
// Its nodes make no progress after their start, so it lets a repair run.
bool is_stalled_maintenance(const Operation& operation);

// Why an operation does not begin.
struct Refusal {
    Error error;
    std::vector<Blocker> blockers;
    std::string operation;  // the one that is in the way
};

// OPERATION_ACTIVE.
Refusal refusal_by(const Operation& other);
// KEY_REUSED.
Refusal key_reused_by(const Operation& other);

// Plans the turns of the nodes. Codes: NOTHING_TO_DO, NOT_SAFE, NOT_KNOWN.
std::expected<RollPlan, Refusal> plan_turns(const OperationRequest& request,
                                            const ClusterView& view);

class OperationBook {
  public:
    static constexpr std::size_t kMost = 100;  // older ones are forgotten

    // As they were kept, ascending by number.
    explicit OperationBook(std::vector<Operation> kept = {});

    struct Begun {
        const Operation* operation;
        bool fresh;  // false: it was asked for before, with the same key
    };
    // Refused where a single node of those that are meant cannot have its turn as things are.
    // Codes: OPERATION_ACTIVE, KEY_REUSED, NOTHING_TO_DO, NOT_SAFE, NOT_KNOWN.
    std::expected<Begun, Refusal> begin(const OperationRequest& request, const ClusterView& view,
                                        WallTime now);

    // Refused with OPERATION_ACTIVE if another operation is in the way.
    std::expected<void, Refusal> check_has_room(const OperationRequest& request,
                                                const ClusterView& view) const;

    // It would be refused for nothing but what is not known, and may be in a moment.
    bool lacks_facts(const OperationRequest& request, const ClusterView& view) const;

    // Adds an operation from another journal. It gets a new ID if its number is not the highest.
    Operation& adopt(Operation operation);
    // The newest one, which could not be kept: it never was.
    void take_back(std::string_view id);
    // A change that could not be kept: it never was.
    void restore(const Operation& before);

    // An operation and its active child are steered together, whichever of them `id` names.
    // `event` is pause, resume or cancel. Errors: not_found, refused (code OPERATION_OVER, or
    // NOT_NOW where it means nothing in that state).
    Result<const Operation*> steer(std::string_view id, OperationEvent event, const std::string& by,
                                   WallTime now);

    // The unfinished operation without stages, which restarts nodes or moves replicas. There is at
    // most one.
    Operation* worker();
    const Operation* worker() const;
    // The worker, or else the oldest unfinished operation with stages.
    const Operation* active() const;
    // The worker, if it is a child of that operation.
    const Operation* child_of(std::string_view parent) const;
    // The unfinished operation beside which this request cannot start.
    const Operation* obstacle_to(const OperationRequest& request) const;
    const Operation* find(std::string_view id) const;
    // That which was asked for with this Idempotency-Key; null: none.
    const Operation* find_key(std::string_view key) const;
    // Whoever changes it keeps it.
    Operation* find_to_change(std::string_view id);
    // Ascending by number.
    const std::deque<Operation>& all() const { return operations_; }

  private:
    std::deque<Operation> operations_;
};

}  // namespace ballast::coordinator
