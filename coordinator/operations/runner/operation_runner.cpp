#include "coordinator/operations/runner/operation_runner.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/co_spawn.hpp>
#include <deque>
#include <exception>
#include <optional>
#include <set>
#include <utility>

#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "common/net/wakeup.hpp"
#include "coordinator/operations/advance.hpp"
#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/operations/runner/aftercare.hpp"
#include "coordinator/operations/runner/drain_keeper.hpp"
#include "coordinator/operations/runner/give_order.hpp"
#include "coordinator/operations/runner/move_questions.hpp"
#include "coordinator/operations/runner/move_readings.hpp"
#include "coordinator/operations/runner/quorum_orders.hpp"
#include "coordinator/operations/wait_times.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

bool is_untouched(const Operation& operation) {
    return operation.work.document.step == 1 &&
           std::ranges::all_of(operation.nodes,
                               [](const auto& node) { return node.turn == Turn::waiting; });
}

Blocker journal_not_written(const Error& error) {
    return {
        .code = "JOURNAL_NOT_WRITTEN",
        .message = "no commands are sent because the coordinator's journal cannot be written: " +
                   error.message};
}

}  // namespace

struct OperationRunner::State {
    State(RunnerParts given, KeptOperations kept, RunnerTimes limits)
        : parts(std::move(given)),
          times(limits),
          book(std::move(kept.operations)),
          last_epoch(kept.epoch) {}

    RunnerParts parts;
    RunnerTimes times;
    OperationBook book;
    RuntimeState runtime;
    Step step;
    std::pair<std::string, OperationState> stepped;  // the operation of that step, and its state
    std::string timed;                               // the operation of `wait_times`
    WaitTimes wait_times;
    SteadyTime last_news{};  // an answer, a change of the journal, or of a node's state
    RecentMoves recent_moves;
    Wakeup news;
    Wakeup change_ended;
    MoveReadings readings{parts, times, book};
    Aftercare aftercare{parts, book,
                        [this](Operation changed) { return keep(std::move(changed)); }};
    std::string inventory_of;       // the operation before which one was kept last
    SteadyTime introduced_again{};  // not before
    bool has_tried_claim = false;
    std::uint64_t last_epoch;
    std::uint64_t epoch = 0;       // 0: none was needed yet
    std::set<std::string> unkept;  // operations that the journal has not as the book has them
    bool changing = false;         // the book, by what may have to be taken back
    bool stopped = false;
    net::cancellation_signal stop;
    net::cancellation_signal stop_copying;
    DrainKeeper drains{parts,
                       book,
                       {.keep = [this](Operation changed) { return keep(std::move(changed)); },
                        .unkept = unkept,
                        .changing = changing}};
    // For an operation whose latest step is not stored yet, this has its documents before that
    // step. The cluster configuration still matches those, so they tell whether it is outdated.
    std::map<std::string, NewDocument> stored_documents;

    void note_news() {
        last_news = parts.clock.steady();
        news.notify();
    }

    // Else the cluster had one of before again.
    bool is_last_change(const Operation& operation) const {
        return std::ranges::none_of(book.all(), [&](const Operation& other) {
            return other.number > operation.number && !other.work.document.revision.empty();
        });
    }

    // A copy is written, in the order of the calls: the book may go on meanwhile.
    net::awaitable<Result<void>> keep(Operation operation) {
        const auto id = operation.id;
        const bool accepts = !document_of_all(operation).empty() && is_last_change(operation);
        auto author = accepts ? operation : Operation{};
        if (const auto stored = stored_documents.find(id); stored != stored_documents.end()) {
            author.work.document = stored->second;
        }
        auto done = co_await run_blocking(
            parts.disk,
            [&journal = parts.journal, accept = accepts ? parts.accept_document : nullptr,
             author = std::move(author), operation = std::move(operation)]() -> Result<void> {
                if (accept) {
                    TRY_VOID(accept(author, document_of_all(operation)));
                }
                return journal.save(operation);
            });
        if (done) {
            unkept.erase(id);
            stored_documents.erase(id);
            note_news();
        } else {
            if (unkept.empty()) {
                parts.log("no operation can start because the journal cannot be written: " +
                          done.error().message);
            }
            unkept.insert(id);
        }
        co_return done;
    }

    // Journals those that now differ from `before`. After a failure all are as before again.
    net::awaitable<Result<bool>> keep_changes(std::vector<Operation> before, std::string by = {}) {
        std::erase_if(before, [&](const Operation& old) {
            return *book.find(old.id) == old && !unkept.contains(old.id);
        });
        for (const auto& old : before) {
            if (const auto kept = co_await keep(*book.find(old.id)); !kept) {
                for (const auto& undone : before) {
                    book.restore(undone);
                    unkept.insert(undone.id);
                }
                co_return std::unexpected(kept.error());
            }
        }
        for (const auto& old : before) {
            tell(*book.find(old.id), old.history, by);
        }
        co_return !before.empty();
    }

    // What could not be written when it happened.
    net::awaitable<void> keep_the_rest() {
        for (const auto& id : std::set(unkept)) {
            if (changing) {
                co_return;
            }
            const auto* const operation = std::as_const(book).find(id);
            if (operation == nullptr) {
                unkept.erase(id);
            } else if (!co_await keep(*operation)) {
                co_return;
            }
        }
    }

    // One change at a time, and no step until the journal has it; also when its sender is gone.
    net::awaitable<std::shared_ptr<void>> begin_change() {
        while (changing) {
            co_await change_ended.pause(times.step);
        }
        co_await net::this_coro::reset_cancellation_state(net::disable_cancellation());
        changing = true;
        co_return std::shared_ptr<void>(nullptr, [this](void*) {
            changing = false;
            change_ended.notify();
        });
    }

    // Looks again and again until that is known, or `most` has passed.
    net::awaitable<void> look_until(std::function<bool()> is_known,
                                    std::chrono::milliseconds most) {
        const auto ends = parts.clock.steady() + most;
        while (!is_known() && parts.clock.steady() < ends) {
            co_await parts.catch_up();
            co_await async_pause(times.step);
        }
    }

    net::awaitable<Result<void>> take_charge() {
        const auto heard = [](const NodeView& node) { return node.heard.has_value(); };
        co_await look_until([&] { return std::ranges::all_of(parts.view().nodes, heard); },
                            times.first_look);
        const auto mine = coordinator::take_charge(runtime.claims, parts.view(), last_epoch,
                                                   parts.clock.steady());
        CO_TRY_VOID(co_await run_blocking(
            parts.disk, [&journal = parts.journal, mine] { return journal.save_epoch(mine); }));
        epoch = mine;
        parts.log(fmt::format("took control of the cluster with epoch {}", epoch));
        co_return Result<void>{};
    }

    net::awaitable<void> take_step(std::string id, OperationState state) {
        // The first step of an operation, and that after a cancel or a pause, reads everything.
        const auto followed = std::exchange(step.followed, std::nullopt);
        const bool follows =
            std::exchange(stepped, {id, state}) == std::pair(id, state) && followed && parts.follow;
        co_await (follows ? parts.follow(*followed) : parts.catch_up());
        if (changing) {
            co_await change_ended.pause(times.step);
        }
        auto* const operation = book.worker();
        if (changing || operation == nullptr || operation->id != id ||
            (follows && operation->state != state) ||
            !check_may_act(operation->work.kind, parts.view())) {
            co_return;  // it was taken away meanwhile, or may be
        }
        const auto before = *operation;
        const auto runtime_before = runtime;
        const auto decided = parts.clock.wall();
        auto next = advance(
            *operation, runtime,
            {.view = parts.view(), .epoch = epoch, .now = parts.clock.steady(), .wall = decided});
        recent_moves.drop_repeats(next.orders, parts.clock.steady(), times.step);
        wait_times.note_step(next, parts.clock.steady());
        tell(*operation, before.history);
        // Nothing leaves before the journal says why.
        if (unkept.contains(id) || *operation != before) {
            stored_documents.try_emplace(id, before.work.document);
            if (const auto kept = co_await keep(*operation); !kept) {
                runtime = runtime_before;
                runtime.excuse(parts.clock.steady());
                next.waits = {journal_not_written(kept.error())};
                next.traffic_wanted.clear();
                step = std::move(next);
                co_return;
            }
        }
        step = std::move(next);
        co_await carry_out(decided);
    }

    // Gives the orders of the step, and asks what it wants to know.
    net::awaitable<void> carry_out(WallTime decided) {
        const bool reads_traffic = !step.traffic_wanted.empty();
        auto given = co_await give_orders(parts, times, step.orders, epoch, decided);
        const bool is_news = reads_traffic || given.is_news();
        for (const auto& [order, answer, took] : given.answers) {
            note_answer(runtime, order, answer, took);
        }
        const BrokerQuestions brokers{parts.agent, parts.view, times.answer};
        if (const auto asked = std::exchange(step.traffic_wanted, {}); !asked.empty()) {
            const auto busy = co_await read_traffic(brokers, asked);
            note_traffic(runtime.leaders.handover, parts.view(), asked, busy);
        }
        const bool has_elected = !given.elected.empty();
        co_await await_new_leaders(brokers, step.elected, std::move(given.elected));
        if (has_elected && runtime.leaders.served < runtime.leaders.elected) {
            runtime.leaders.served = parts.clock.steady();
        }
        if (step.followed && clients_waiting(parts.view(), runtime.canaries.clients_may_wait)) {
            last_news = {};  // A move spares clients by doing less in a step, so it must not hurry.
        } else if (is_news) {
            last_news = parts.clock.steady();
        }
        wait_times.note_answers(parts.clock.steady());
    }

    // The orders of an earlier coordinator then expire before an operation has to wait for that.
    net::awaitable<void> claim_in_advance() {
        if (epoch == 0 && is_next_in_charge(parts.view(), last_epoch) && unkept.empty() &&
            !std::exchange(has_tried_claim, true)) {
            (void)co_await take_charge();  // The first operation tries again.
        }
        const Situation now{parts.view(), epoch, parts.clock.steady(), parts.clock.wall()};
        if (epoch != 0 && now.now < runtime.claims.quiet_from) {
            Step claims;
            claim_agents(runtime.claims, now, claims);
            co_await give_orders(parts, times, claims.orders, epoch, now.wall);
        }
    }

    // What its history has since it was as `known`.
    void tell(const Operation& operation, const std::deque<OperationEntry>& known,
              const std::string& by = {}) const {
        const auto& history = operation.history;
        const auto last = known.empty() ? history.rend()
                                        : std::find(history.rbegin(), history.rend(), known.back());
        for (auto entry = last.base(); entry != history.end(); ++entry) {
            const auto line = operation.id + ": " + entry->text;
            const auto& caller = known.empty() && entry == history.begin() ? operation.by : by;
            parts.log_request ? parts.log_request(line, caller) : parts.log(line);
        }
    }

    net::awaitable<void> take_turn() {
        if (parts.clock.steady() >= introduced_again) {
            co_await introduce_controllers(parts.agent, parts.view(), times.answer);
            introduced_again = parts.clock.steady() + std::chrono::seconds{2};
        }
        co_await aftercare.restore_orders_left(epoch);
        const auto* const operation = std::as_const(book).worker();
        if (operation == nullptr || !acts(operation->state)) {
            runtime.rest();
            if (operation == nullptr || operation->state != OperationState::halted) {
                step = {};  // else a person wants to see how far its nodes are
            }
            timed.clear();
            co_await keep_the_rest();
            co_await claim_in_advance();
            if (std::as_const(book).worker() == nullptr) {
                co_await aftercare.tend_leaders(epoch);
                co_await aftercare.lift_limits_left(epoch);
                co_await aftercare.remove_overrides_left(epoch);
            }
            co_return;
        }
        const auto id = operation->id;
        const auto state = operation->state;
        if (std::exchange(timed, id) != id) {
            wait_times = WaitTimes(parts.clock.steady());
        }
        const bool needs_inventory = inventory_of != id && is_untouched(*operation);
        if (epoch == 0) {
            if (const auto charged = co_await take_charge(); !charged) {
                step.waits = {journal_not_written(charged.error())};
                co_await async_pause(std::chrono::seconds{1});
                co_return;
            }
        }
        if (parts.keep_inventory && needs_inventory) {
            inventory_of = id;
            co_await parts.keep_inventory(id);
        }
        co_await take_step(id, state);
        if (!unkept.contains(id)) {
            co_await keep_the_rest();
        }
        co_await readings.measure(id, step, runtime.moving);
        co_await readings.search_logs(id, step, runtime.moving, runtime.progress.last);
        if (const auto* const after = std::as_const(book).find(id);
            after != nullptr && is_over(after->state)) {
            parts.log(fmt::format("{}: time by reason: {}", id, wait_times.summary()));
        }
    }

    net::awaitable<void> copy_drains() {
        while (!stopped) {
            co_await drains.exchange_records();
            co_await async_pause(times.step);
        }
    }

    net::awaitable<void> run() {
        while (!stopped) {
            if (changing) {
                co_await change_ended.pause(times.step);
            }
            co_await drains.step(epoch);
            const auto* const worker = std::as_const(book).worker();
            const auto kind = worker == nullptr ? OperationKind::roll : worker->work.kind;
            if (const auto may = check_may_act(kind, parts.view()); !may) {
                runtime.excuse(parts.clock.steady());
                step.waits = {{.code = may.error().code, .message = may.error().message}};
            } else if (!changing) {
                co_await take_turn();
            }
            // The next step follows news at once, and the pause grows while nothing happens.
            const SteadyTime::duration most = times.step;
            co_await news.pause(
                std::clamp((parts.clock.steady() - last_news) / 2, most / 50, most));
        }
    }
};

OperationRunner::OperationRunner(RunnerParts parts, KeptOperations kept, RunnerTimes times)
    : state_(std::make_shared<State>(std::move(parts), std::move(kept), times)) {}

OperationRunner::~OperationRunner() {
    state_->stopped = true;
    state_->stop.emit(net::cancellation_type::terminal);
    state_->stop_copying.emit(net::cancellation_type::terminal);
}

void OperationRunner::start() {
    const auto ended = [state = state_](const std::exception_ptr& failure) {
        // A cancelled one ends with an exception.
        if (failure && !state->stopped) {
            std::rethrow_exception(failure);
        }
    };
    const auto& executor = state_->parts.executor;
    net::co_spawn(
        executor, [state = state_] { return state->run(); },
        net::bind_cancellation_slot(state_->stop.slot(), ended));
    net::co_spawn(
        executor, [state = state_] { return state->copy_drains(); },
        net::bind_cancellation_slot(state_->stop_copying.slot(), ended));
}

net::awaitable<std::expected<OperationRunner::Begun, Refusal>> OperationRunner::begin(
    OperationRequest request) {
    const auto state = state_;
    co_await state->parts.catch_up();
    // Right after a start some facts are missing, and come within seconds.
    co_await state->look_until(
        [&] { return !state->book.lacks_facts(request, state->parts.view()); },
        state->times.all_facts);
    // Who asks again, or for another one, is answered by what became of the one before.
    const auto until_kept = co_await state->begin_change();
    const auto* const other = state->book.obstacle_to(request);
    const auto replaced = other == nullptr ? std::nullopt : std::optional(*other);
    const auto begun = state->book.begin(request, state->parts.view(), state->parts.clock.wall());
    CO_TRY_VOID(begun);
    const auto operation = *begun->operation;
    if (begun->fresh) {
        if (!operation.staged && is_in_foreground(operation)) {
            state->step = {};
        }
        auto kept = Result<void>{};
        if (replaced) {
            kept = co_await state->keep(*state->book.find(replaced->id));
        }
        if (kept) {
            kept = co_await state->keep(*state->book.find(operation.id));
        }
        if (!kept) {
            state->book.take_back(operation.id);
            if (replaced) {
                state->book.restore(*replaced);
                state->unkept.insert(replaced->id);
            }
            co_return std::unexpected(
                Refusal{.error = kept.error(), .blockers = {}, .operation = {}});
        }
        state->tell(operation, {});
        state->drains.publish();
    }
    co_return Begun{.operation = operation, .fresh = begun->fresh};
}

net::awaitable<Result<Operation>> OperationRunner::steer(std::string id, OperationEvent event,
                                                         std::string by) {
    const auto state = state_;
    const auto until_kept = co_await state->begin_change();
    std::vector<Operation> before;  // a parent precedes its child
    std::ranges::copy_if(state->book.all(), std::back_inserter(before),
                         [](const Operation& operation) { return !is_over(operation.state); });
    CO_TRY(const auto* const steered, state->book.steer(id, event, by, state->parts.clock.wall()));
    const auto operation = *steered;
    CO_TRY_VOID(co_await state->keep_changes(std::move(before), by));
    co_return operation;
}

net::awaitable<Result<bool>> OperationRunner::change(std::string id,
                                                     std::function<void(Operation&)> edit) {
    const auto state = state_;
    const auto until_kept = co_await state->begin_change();
    auto* const operation = state->book.find_to_change(id);
    if (operation == nullptr) {
        co_return fail(ErrorKind::not_found, "there is no operation " + id);
    }
    std::vector<Operation> before{*operation};
    edit(*operation);
    co_return co_await state->keep_changes(std::move(before));
}

void OperationRunner::wake() {
    if (std::as_const(state_->book).active() != nullptr) {
        state_->note_news();
    }
}

net::awaitable<void> OperationRunner::await_news(SteadyTime::duration most) {
    const auto state = state_;
    co_await state->news.pause(most);
}

const OperationBook& OperationRunner::book() const {
    return state_->book;
}

KeptOperations OperationRunner::kept() const {
    const auto& operations = state_->book.all();
    return {.epoch = std::max(state_->last_epoch, state_->epoch),
            .operations = {operations.begin(), operations.end()}};
}

const Step& OperationRunner::last_step() const {
    return state_->step;
}

}  // namespace ballast::coordinator
