#include "tests/sim/quorum/history.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "coordinator/operations/advance.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "tests/sim/quorum/quorum_model.hpp"

namespace ballast::sim::quorum {
namespace {

using namespace coordinator;

constexpr int kStormySeconds = 600;
constexpr int kMostSeconds = 1800;

class History {
  public:
    explicit History(const Setting& setting) : setting_(setting), random_(setting.seed) {}

    Outcome run() {
        for (int second = 0; second < kMostSeconds && model_.violation().empty(); ++second) {
            is_stormy_ = setting_.crash_at == 0 && second < kStormySeconds;
            auto view = model_.view();
            for (auto& node : view.nodes) {
                if (setting_.misread) {
                    setting_.misread(node, view.now);
                }
            }
            if (book_.worker() != nullptr) {
                take_step(view);
            } else if (model_.is_reverted() || (has_shrunk_ && model_.voters() == 3)) {
                return {{}, moments_};
            } else {
                ask(view);
            }
            model_.pass(is_stormy_);
        }
        return {model_.violation().empty() ? "ends" : model_.violation(), moments_};
    }

  private:
    const Setting& setting_;
    std::mt19937_64 random_;
    QuorumModel model_{random_};
    // On the coordinator's disk.
    document::Document document_ = with_replicas(document::Document{}, Role::controller, 3);
    std::map<std::uint64_t, std::string> journal_;
    std::uint64_t epoch_ = 1;
    // In its memory.
    OperationBook book_;
    RuntimeState runtime_;
    int moments_ = 0;
    bool is_stormy_ = false;
    bool was_moved_ = false;
    bool has_shrunk_ = false;

    bool by_chance(unsigned one_in) { return is_stormy_ && random_() % one_in == 0; }

    bool is_killed() {
        if (++moments_ != setting_.crash_at && !by_chance(25)) {
            return false;
        }
        std::vector<Operation> kept;
        for (const auto& [number, text] : journal_) {
            kept.push_back(read_operation(text).value());
        }
        book_ = OperationBook(std::move(kept));
        runtime_ = {};
        epoch_ = take_charge(runtime_.claims, model_.view(), epoch_, model_.now());
        return true;
    }

    // In the runner's order: the cluster's document, then the journal. False: killed meanwhile.
    bool keep(const Operation& operation) {
        if (setting_.tells) {
            fmt::print("{} {}: {}\n", operation.id, operation.work.document.phase,
                       operation.history.back().text);
        }
        if (is_killed()) {
            return false;
        }
        const auto& text = document_of_all(operation);
        if (!text.empty() && (!setting_.forgets_decision || is_over(operation.state))) {
            document_ = document::read_accepted(text, "document").value();
        }
        if (is_killed()) {
            return false;
        }
        journal_[operation.number] = to_json(to_json_value(operation));
        return !is_killed();
    }

    MigrationGoal next_goal() {
        const auto& phase = document_.controllers.migration;
        const bool is_moved =
            phase == document::kMoved.name && model_.brokers_have(MetadataFrom::controllers);
        was_moved_ = was_moved_ || is_moved;
        if (by_chance(3)) {
            return static_cast<MigrationGoal>(random_() % kMigrationGoals.size());
        }
        if (phase == document::kFinalized.name) {
            return MigrationGoal::finalize;
        }
        if (phase == document::kReverted.name || (was_moved_ && setting_.seed % 2 == 0)) {
            return MigrationGoal::revert;
        }
        return is_moved ? MigrationGoal::finalize : MigrationGoal::kraft;
    }

    void ask(const ClusterView& view) {
        runtime_.rest();
        OperationRequest request{.work = {.kind = OperationKind::migrate}};
        if (model_.is_finalized()) {
            has_shrunk_ = has_shrunk_ || model_.voters() == 1;
            request.work = {
                .kind = has_shrunk_ ? OperationKind::add_votes : OperationKind::remove_votes,
                .options = {.nodes = {"controller-101", "controller-102"}}};
        } else if (const auto plan = plan_migration(document_, view, next_goal());
                   plan.refused.empty() && !plan.phases.empty()) {
            set_phases(request.work, document_, plan, view);
        } else {
            return;
        }
        if (const auto begun = book_.begin(request, view, {})) {
            keep(*begun->operation);
        }
    }

    void take_step(const ClusterView& view) {
        auto& operation = *book_.worker();
        const auto before = operation;
        if (by_chance(100)) {
            apply(operation, OperationEvent::cancel, {}, "by a person");
        }
        const auto step =
            advance(operation, runtime_, {.view = view, .epoch = epoch_, .now = view.now});
        if (operation != before && !keep(operation)) {
            return;
        }
        for (const auto& order : step.orders) {
            const auto answer = model_.obey(order, epoch_, document_.controllers.migration);
            note_answer(runtime_, order,
                        by_chance(15) ? fail(ErrorKind::timed_out, "lost") : answer);
        }
    }
};

}  // namespace

Outcome run_history(const Setting& setting) {
    return History(setting).run();
}

}  // namespace ballast::sim::quorum
