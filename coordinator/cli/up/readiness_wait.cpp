#include "coordinator/cli/up/readiness_wait.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "common/agent_api/at_once.hpp"
#include "common/net/pause.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/cli/up/start_queue.hpp"

namespace ballast::cli {
namespace {

namespace asio = boost::asio;

constexpr auto kBetweenQuestions = std::chrono::milliseconds(100);
// On a busy machine an agent misses an answer now and then: that is no news of its node.
constexpr auto kMissed = std::chrono::seconds(10);

// Shared by the wait and the coroutine of each node, the last of which may outlive the wait by one
// answer.
struct Watchers {
    Watchers(WaitInput given, std::vector<WaitedNode> waited, const asio::any_io_executor& executor)
        : input(std::move(given)), nodes(std::move(waited)) {
        for (const auto& node : nodes) {
            NodeWatch watch;
            watch.name = node.identity.name;
            watch.is_zookeeper = node.identity.role == Role::zookeeper;
            watch.is_controller = node.identity.quorum.has_controller(node.identity.id);
            watch.started_now = node.started.has_value();
            watch.changed = watch.launched = input.clock.steady();
            watch.is_queued = node.is_queued;
            watches.push_back(std::move(watch));
            ready_at.emplace_back();
            heard.emplace_back();
            lines.emplace_back();
            timers.push_back(std::make_unique<asio::steady_timer>(executor));
        }
    }

    WaitInput input;
    std::vector<WaitedNode> nodes;
    std::vector<NodeWatch> watches;
    std::vector<std::optional<SteadyTime>> ready_at;
    std::vector<std::optional<SteadyTime>> heard;  // the last answer
    std::vector<LiveLine> lines;                   // as shown
    std::vector<std::unique_ptr<asio::steady_timer>> timers;
    bool done = false;
};

// What it said last is still shown.
bool is_missed(const Watchers& all, std::size_t index) {
    const auto& watch = all.watches[index];
    return !watch.report && !watch.init_status && all.heard[index] &&
           all.input.clock.steady() - *all.heard[index] < kMissed;
}

void take_report(Watchers& all, std::size_t index, std::optional<agent_api::NodeReport> report) {
    auto& watch = all.watches[index];
    const auto now = all.input.clock.steady();
    const auto shown = [](const std::optional<agent_api::NodeReport>& r) {
        return r ? r->state + r->code + r->reason : std::string("-");
    };
    if (shown(report) != shown(watch.report)) {
        watch.changed = now;
    }
    if (report) {
        all.heard[index] = now;
    }
    watch.report = std::move(report);
    if (is_ready(watch)) {
        all.ready_at[index] = all.ready_at[index].value_or(now);
    } else if (!is_missed(all, index)) {
        all.ready_at[index].reset();
    }
}

asio::awaitable<void> watch_node(std::shared_ptr<Watchers> all, std::size_t index) {
    const auto& node = all->nodes[index];
    const auto agent = all->input.agents(node.identity);
    while (!all->done) {
        auto report = co_await agent_api::ask_node(*agent, node.identity, agent_api::kAnswerLimit);
        if (all->done) {
            break;
        }
        take_report(*all, index, report ? std::optional(*std::move(report)) : std::nullopt);
        if (node.started && !all->watches[index].init_status) {
            all->watches[index].init_status = all->input.processes.ended(*node.started);
        }
        auto& timer = *all->timers[index];
        timer.expires_after(kBetweenQuestions);
        (void)co_await timer.async_wait(asio::as_tuple(asio::use_awaitable));
    }
}

LiveLine line_of(const Watchers& all, std::size_t index) {
    const auto& watch = all.watches[index];
    auto& terminal = all.input.terminal;
    const auto now = all.input.clock.steady();
    if (const auto ready_at = all.ready_at[index]) {
        const auto& note = all.nodes[index].note;
        return {progress_line(terminal, watch.name, Colour::green, "ready",
                              note.empty() ? seconds_text(*ready_at - all.input.begin) : note),
                {}};
    }
    if (watch.is_queued) {
        return {progress_line(terminal, watch.name, Colour::dim, "queued",
                              fmt::format("{} brokers start at a time", all.input.places)),
                {}};
    }
    if (!watch.report && !watch.init_status) {
        return {progress_line(terminal, watch.name, Colour::dim,
                              watch.started_now ? "starting" : "waiting", ""),
                seconds_text(now - all.input.begin)};
    }
    const auto colour = is_stuck(watch) ? Colour::red : Colour::yellow;
    const auto state = watch.init_status ? "FAILED" : watch.report ? watch.report->state : "";
    auto text = describe(watch);
    if (text.starts_with(state)) {
        text.erase(0, state.size());
        text.erase(0, text.starts_with(": ") ? 2 : text.starts_with(" ") ? 1 : 0);
    }
    return {progress_line(terminal, watch.name, colour, state, text),
            seconds_text(now - all.input.begin)};
}

void update_lines(Watchers& all) {
    for (std::size_t i = 0; i < all.nodes.size(); ++i) {
        if (!is_missed(all, i) || all.lines[i].text.empty()) {
            all.lines[i] = line_of(all, i);
        }
    }
}

void begin_watch(const asio::any_io_executor& executor, const std::shared_ptr<Watchers>& all,
                 std::size_t index) {
    asio::co_spawn(executor, watch_node(all, index), [](const std::exception_ptr& thrown) {
        if (thrown) {
            std::rethrow_exception(thrown);
        }
    });
}

Result<void> start_queued(const asio::any_io_executor& executor,
                          const std::shared_ptr<Watchers>& all) {
    const auto now = all->input.clock.steady();
    auto free = free_start_places(all->watches, all->input.places, now);
    for (std::size_t i = 0; i < all->nodes.size() && free > 0; ++i) {
        if (auto& watch = all->watches[i]; watch.is_queued) {
            TRY(all->nodes[i].started, all->input.start(watch.name));
            watch.is_queued = false;
            watch.started_now = true;
            watch.changed = watch.launched = now;
            begin_watch(executor, all, i);
            --free;
        }
    }
    return {};
}

}  // namespace

asio::awaitable<WaitResult> wait_until_ready(WaitInput input, std::vector<WaitedNode> nodes) {
    const auto executor = co_await asio::this_coro::executor;
    const auto all = std::make_shared<Watchers>(std::move(input), std::move(nodes), executor);
    for (std::size_t i = 0; i < all->nodes.size(); ++i) {
        if (!all->nodes[i].is_queued) {
            begin_watch(executor, all, i);
        }
    }
    LiveArea area(all->input.terminal);
    Verdict verdict = Verdict::wait;
    bool born = false;
    while (verdict == Verdict::wait) {
        co_await async_pause(kBetweenQuestions / 2);
        if (!born && is_born(all->watches)) {
            born = true;
            all->input.on_born();
        }
        update_lines(*all);
        area.show(all->lines);
        if (all->input.broken_off() || !start_queued(executor, all)) {
            break;
        }
        verdict = judge_readiness(all->watches, all->input.clock.steady(), all->input.deadline);
    }
    all->done = true;
    for (const auto& pause : all->timers) {
        pause->cancel();
    }
    co_return WaitResult{verdict, all->watches};
}

}  // namespace ballast::cli
