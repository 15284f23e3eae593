#include "coordinator/operations/runner/drain_keeper.hpp"

#include <fmt/format.h>
#include <algorithm>
#include <variant>
#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/operations/runner/move_questions.hpp"
#include "coordinator/operations/runner/send_order.hpp"

namespace ballast::coordinator {

bool DrainKeeper::may_act() const {
    return !journal_.changing && check_may_act(OperationKind::drain, parts_.view());
}

void DrainKeeper::publish() const {
    if (parts_.publish_drains) {
        parts_.publish_drains(drained_brokers(book_), drain_notices(book_));
    }
}

boost::asio::awaitable<void> DrainKeeper::keep(std::vector<std::string> ids, WallTime since) {
    publish();
    journal_.unkept.insert(ids.begin(), ids.end());
    for (const auto& id : ids) {
        if (const auto* const drain = book_.find(id)) {
            for (const auto& entry : drain->history) {
                if (entry.at == since) {
                    parts_.log(id + ": " + entry.text);
                }
            }
            (void)co_await journal_.keep(*drain);
        }
    }
}

boost::asio::awaitable<void> DrainKeeper::step(std::uint64_t epoch) {
    watch_.is_caught_up = std::exchange(watch_.wants_to_send, false) ||
                          std::ranges::any_of(book_.all(), [](const Operation& one) {
                              return is_open_drain(one) && acts(one.state);
                          });
    if (watch_.is_caught_up) {
        co_await parts_.catch_up();
    }
    publish();
    const auto is_claimed = [&](const NodeView& node) { return epoch > 0 && node.epoch > epoch; };
    is_fenced_ = std::ranges::any_of(parts_.view().nodes, is_claimed);
    if (!may_act()) {
        co_return;
    }
    copies_.refresh(book_);
    const Situation now{.view = parts_.view(),
                        .epoch = epoch,
                        .now = parts_.clock.steady(),
                        .wall = parts_.clock.wall()};
    const auto next = tend_drains(
        book_, watch_, now, !is_fenced_ && journal_.unkept.empty() && copies_.is_settled(now.view));
    journal_.unkept.insert(next.changed.begin(), next.changed.end());
    // These depend only on what is already stored, and a slow disk would let them become outdated.
    const auto limit = RunnerTimes{}.answer;
    ElectedPartitions elected;
    for (const auto& order : next.orders) {
        auto* const agent = parts_.agent(node_of(order));
        if (agent == nullptr) {
            continue;
        }
        if (const auto* const election = std::get_if<ElectionOrder>(&order); election == nullptr) {
            if (const auto sent = co_await send_order(*agent, order, epoch, now.wall, limit);
                !sent) {
                watch_.failure = sent.error().message;
            }
        } else if (auto sent = co_await send_election(*agent, *election, limit)) {
            elected.merge(*sent);
        } else {
            watch_.failure = sent.error().message;
        }
    }
    if (!next.changed.empty()) {
        co_await keep(next.changed, now.wall);
    }
    co_await await_new_leaders({.agent = parts_.agent, .view = parts_.view, .limit = limit},
                               next.elected, std::move(elected));
}

boost::asio::awaitable<Result<std::string>> DrainKeeper::send(DrainCopies::Transfer transfer) {
    auto* const agent = parts_.agent(transfer.node);
    if (agent == nullptr) {
        co_return fail(ErrorKind::not_found, "there is no such node");
    }
    co_return co_await agent->ask({.method = transfer.reads ? "GET" : "POST",
                                   .target = "/v1/drains",
                                   .body = transfer.reads ? "" : copies_.record(),
                                   .only_reads = true},  // It is safe to repeat.
                                  RunnerTimes{}.answer);
}

boost::asio::awaitable<void> DrainKeeper::exchange_records() {
    while (may_act() && !is_fenced_) {
        copies_.refresh(book_);
        const auto transfer = copies_.next(parts_.view());
        if (!transfer) {
            co_return;
        }
        const auto answer = co_await send(*transfer);
        if (answer) {
            failing_.erase(transfer->node);
        } else if (failing_.insert(transfer->node).second) {
            parts_.log(fmt::format("{} has no current record of the drained brokers: {}",
                                   transfer->node, answer.error().message));
        }
        if (answer && transfer->reads) {
            if (!may_act()) {
                co_return;
            }
            const auto now = parts_.clock.wall();
            if (auto changed = copies_.merge(*answer, book_, now)) {
                co_await keep(*std::move(changed), now);
            } else {
                parts_.log(fmt::format("ignored the damaged record of drained brokers on {}: {}",
                                       transfer->node, changed.error().message));
            }
        }
        copies_.note(*transfer, answer.has_value(), parts_.view());
    }
}

}  // namespace ballast::coordinator
