#include "coordinator/agents/view_keeper.hpp"

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <deque>
#include <exception>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "common/net/pause.hpp"
#include "common/net/wakeup.hpp"
#include "coordinator/agents/agent_polls.hpp"
#include "coordinator/agents/read_schedule.hpp"
#include "coordinator/agents/topic_reader.hpp"
#include "coordinator/model/catch_up.hpp"
#include "coordinator/model/disk_growth.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;
using std::chrono::milliseconds;

namespace {

std::vector<WatchedNode> in_order(std::vector<WatchedNode> nodes) {
    std::ranges::sort(nodes, {}, [](const auto& node) { return std::pair(node.role, node.id); });
    return nodes;
}

constexpr const char* kNotPolled = "it has not been polled yet";

// A change of any of these can have changed Kafka's metadata.
auto condition_of(const NodeView& node) {
    return std::tuple(node.state, node.incarnation, node.silence.empty(), node.offline_log_dirs,
                      node.conditions.size(), node.ready, node.topics_known);
}

}  // namespace

// Shared with the coroutines that poll, each of which has a place of its own in the view.
struct ViewKeeper::State {
    State(net::any_io_executor loop, const Clock& time, std::string cluster,
          std::vector<WatchedNode> watched, PollTimes limits)
        : executor(std::move(loop)),
          clock(time),
          times(limits),
          metadata(time, {}, limits.metadata),
          schedule(limits.period),
          next_read(executor) {
        view.cluster = std::move(cluster);
        view.fresh = view.metadata_fresh = times.fresh;
        take_nodes(std::move(watched));
    }

    net::any_io_executor executor;
    const Clock& clock;
    PollTimes times;
    // Also those of former nodes, because a call to one may still be in progress.
    std::deque<WatchedNode> nodes;
    std::map<std::string, const WatchedNode*, std::less<>> named;  // the latest of each name
    std::optional<std::vector<WatchedNode>> next_nodes;
    std::set<std::string> polled;  // "kafka-0", and "zookeeper-1 server"
    MetadataReader metadata;
    ReadSchedule schedule;
    net::steady_timer next_read;  // It is cancelled when the schedule changes.
    std::vector<std::string> followed;
    std::optional<TopicReader> topic_reader;  // It ends with each snapshot.
    SteadyTime topics_failed;
    ClusterView view;
    std::map<std::string, DiskGrowth> disks;
    std::deque<net::cancellation_signal> stops;
    bool stopped = false;
    SteadyTime wanted{};  // Facts that were requested before this time are requested again.
    Wakeup questions;     // for those who ask each period
    Wakeup facts;         // for those who wait for an answer
    std::function<void()> on_change = [] {};

    void want_reports(SteadyTime question) {
        wanted = question;
        questions.notify();
    }

    // Whoever started a node waits for it. All starting nodes share ten polls in each period.
    milliseconds period_of(const NodeView& node) const {
        if (node.state != node_state::kStarting || !node.silence.empty()) {
            return times.period;
        }
        const auto starting = std::ranges::count(view.nodes, node.state, &NodeView::state);
        return times.period * std::min<std::ptrdiff_t>(starting, 10) / 10;
    }

    // A decision must not rely on the older metadata that is good enough at rest.
    void follow_schedule() {
        view.is_at_rest = schedule.is_at_rest();
        // What is taken seldom is older before the next comes, and as good.
        view.metadata_fresh = std::max(times.fresh, schedule.period() * 2);
        next_read.cancel();
    }

    bool learnt_since(SteadyTime question) const {
        const auto known = [question](const auto& one) {
            return (!one.silence.empty() && one.silence != kNotPolled) ||
                   (one.heard && *one.heard >= question);
        };
        return std::ranges::all_of(view.nodes, known) &&
               std::ranges::all_of(view.zookeeper, known) &&
               (!view.kafka.failure.empty() || (view.kafka.taken && *view.kafka.taken >= question));
    }

    NodeView* node_named(const std::string& name) {
        const auto found = std::ranges::find(view.nodes, name, &NodeView::name);
        return found == view.nodes.end() ? nullptr : &*found;
    }

    ZooKeeperView* server_with(int id) {
        const auto found = std::ranges::find(view.zookeeper, id, &ZooKeeperView::id);
        return found == view.zookeeper.end() ? nullptr : &*found;
    }

    // Never during a snapshot, which refers to the view's nodes.
    void take_nodes(std::vector<WatchedNode> watched) {
        std::vector<NodeView> members;
        std::vector<ZooKeeperView> servers;
        std::map<std::int32_t, agent_api::Agent*> brokers;
        for (auto& node : in_order(std::move(watched))) {
            const auto* const known = node_named(node.name);
            const auto* const server =
                node.role == Role::zookeeper ? server_with(node.id) : nullptr;
            const bool stays = known != nullptr && known->address == node.address &&
                               named[node.name]->port == node.port;
            members.push_back(stays ? *known
                                    : NodeView{.name = node.name,
                                               .role = node.role,
                                               .id = node.id,
                                               .address = node.address,
                                               .silence = kNotPolled});
            if (node.role == Role::zookeeper) {
                servers.push_back(stays && server != nullptr
                                      ? *server
                                      : ZooKeeperView{.id = node.id, .silence = kNotPolled});
            }
            const auto& member = members.back();
            if (!stays) {
                disks.erase(member.name);
                named[member.name] = &nodes.emplace_back(std::move(node));
            }
            if (member.role == Role::kafka) {
                brokers[member.id] = named[member.name]->agent.get();
            }
        }
        view.nodes = std::move(members);
        view.zookeeper = std::move(servers);
        metadata.set_agents(std::move(brokers));
    }

    // These work on a copy, because the list can change meanwhile. They end with their node.
    net::awaitable<std::optional<milliseconds>> ask_node(std::string name) {
        if (node_named(name) == nullptr) {
            polled.erase(name);
            co_return std::nullopt;
        }
        auto node = *node_named(name);
        const auto* const asked = named[name];
        co_await poll_node(*asked->agent, clock, view.cluster, times.answer, node);
        if (node.silence.empty() && node.disk_total_bytes > 0) {
            auto& growth = disks[name];
            growth.take(node.disk_free_bytes, node.disk_total_bytes, clock.steady());
            node.disk_left = growth.left();
        }
        if (auto* const place = node_named(name); place != nullptr && named[name] == asked) {
            node.sync = place->sync;  // A snapshot may have changed these meanwhile.
            node.caught_up = place->caught_up;
            node.fenced_since = place->fenced_since;
            const bool has_changed = condition_of(node) != condition_of(*place);
            *place = std::move(node);
            if (has_changed) {
                schedule.want_snapshot(clock.steady());
                next_read.cancel();
                on_change();
            }
            co_return period_of(*place);
        }
        co_return times.period;
    }

    net::awaitable<std::optional<milliseconds>> ask_zookeeper(std::string name, int id) {
        if (server_with(id) == nullptr) {
            polled.erase(name + " server");
            co_return std::nullopt;
        }
        auto server = *server_with(id);
        co_await poll_zookeeper(*named[name]->agent, clock, times.answer, server);
        if (auto* const place = server_with(id)) {
            *place = std::move(server);
        }
        co_return times.period;
    }

    net::awaitable<void> take_snapshot() {
        const auto began = clock.steady();
        topic_reader.reset();
        co_await metadata.take(view.nodes, view.kafka);
        if (view.kafka.taken && view.kafka.failure.empty()) {
            note_catch_up(view.nodes, view.kafka.partitions, clock.steady());
            note_fencing(view.nodes, view.kafka);
        }
        schedule.note_snapshot(view, metadata.cost(), began, clock.steady());
        follow_schedule();
    }

    net::awaitable<void> read_followed() {
        const auto began = clock.steady();
        const auto* const source = node_named(view.kafka.from);
        bool is_read = false;
        // A broker that has failed once is left alone until the next snapshot.
        if (source != nullptr && view.kafka.failure.empty() && view.kafka.reassignments_known &&
            topics_failed < view.kafka.taken) {
            if (!topic_reader) {
                topic_reader.emplace(*named[source->name]->agent, source->id, times.metadata.call);
            }
            const auto topics = co_await topic_reader->read(followed, view.agentless != nullptr);
            is_read = topics && view.kafka.partitions.update(*topics);
        }
        if (is_read) {
            view.kafka.followed = began;
        } else {
            topics_failed = clock.steady();
        }
        schedule.note_topics(began, clock.steady());
    }
};

namespace {

// Calls `work` again and again, as often as it says, until it is cancelled.
template <class State, class Work>
net::awaitable<void> repeat(std::shared_ptr<State> state, Work work) {
    while (true) {
        const auto began = state->clock.steady();
        const auto next = co_await work(*state);
        if (!next) {
            co_return;
        }
        const auto left = [&](milliseconds time) { return began + time - state->clock.steady(); };
        const auto shortest = state->times.period / 20;
        state->facts.notify();
        if (began >= state->wanted) {
            // Somebody who is slower than the period is not asked without a pause.
            co_await state->questions.pause(std::max<SteadyTime::duration>(left(*next), shortest));
        }
        // Many who ask within a moment do not make the agents be asked more often than this.
        if (!state->stopped && left(shortest).count() > 0) {
            co_await async_pause(left(shortest));
        }
        if (state->stopped) {
            co_return;
        }
    }
}

template <class State>
void spawn(const std::shared_ptr<State>& state, net::awaitable<void> work) {
    net::co_spawn(state->executor, std::move(work),
                  net::bind_cancellation_slot(state->stops.emplace_back().slot(),
                                              [state](const std::exception_ptr& failure) {
                                                  // A cancelled one ends with an exception.
                                                  if (failure && !state->stopped) {
                                                      std::rethrow_exception(failure);
                                                  }
                                              }));
}

template <class State>
void poll_new_nodes(const std::shared_ptr<State>& state) {
    for (const auto& node : state->view.nodes) {
        if (state->polled.insert(node.name).second) {
            spawn(state, repeat(state, [name = node.name](State& keeper) {
                      return keeper.ask_node(name);
                  }));
        }
        if (node.role == Role::zookeeper && state->polled.insert(node.name + " server").second) {
            spawn(state, repeat(state, [name = node.name, id = node.id](State& keeper) {
                      return keeper.ask_zookeeper(name, id);
                  }));
        }
    }
}

template <class State>
net::awaitable<void> read_metadata(std::shared_ptr<State> state) {
    while (!state->stopped) {
        const auto next = state->schedule.next();
        if (const auto pause = next.at - state->clock.steady(); pause.count() > 0) {
            state->next_read.expires_after(pause);
            const auto [cancelled] =
                co_await state->next_read.async_wait(net::as_tuple(net::use_awaitable));
            if (cancelled || state->stopped) {
                continue;
            }
        }
        if (next.is_snapshot && state->next_nodes) {
            state->take_nodes(*std::exchange(state->next_nodes, std::nullopt));
            poll_new_nodes(state);
        }
        co_await (next.is_snapshot ? state->take_snapshot() : state->read_followed());
        state->facts.notify();
    }
}

// It ends when `is_known` holds, and after `limit` at the latest.
template <class State, class Condition>
net::awaitable<void> wait_for_facts(State& state, milliseconds limit, Condition is_known) {
    const auto ends = state.clock.steady() + limit;
    while (!state.stopped && !is_known() && state.clock.steady() < ends) {
        co_await state.facts.pause(ends - state.clock.steady());
    }
}

}  // namespace

ViewKeeper::ViewKeeper(net::any_io_executor executor, const Clock& clock, std::string cluster,
                       std::vector<WatchedNode> nodes, PollTimes times)
    : state_(std::make_shared<State>(std::move(executor), clock, std::move(cluster),
                                     std::move(nodes), times)) {}

ViewKeeper::~ViewKeeper() {
    state_->stopped = true;
    for (auto& stop : state_->stops) {
        stop.emit(net::cancellation_type::terminal);
    }
    state_->facts.notify();
}

void ViewKeeper::set_nodes(std::vector<WatchedNode> nodes) {
    state_->next_nodes = std::move(nodes);
    state_->questions.notify();
    state_->schedule.want_snapshot(state_->clock.steady());
    state_->next_read.cancel();
}

void ViewKeeper::on_change(std::function<void()> tell) {
    state_->on_change = std::move(tell);
}

void ViewKeeper::never_rest() {
    state_->schedule.never_rest();
}

void ViewKeeper::start() {
    poll_new_nodes(state_);
    spawn(state_, read_metadata(state_));
}

net::awaitable<void> ViewKeeper::catch_up(milliseconds limit) {
    const auto state = state_;
    const auto question = state->clock.steady();
    state->want_reports(question);
    state->schedule.want_snapshot(question);
    state->follow_schedule();
    co_await wait_for_facts(*state, limit, [&] { return state->learnt_since(question); });
}

net::awaitable<void> ViewKeeper::follow(std::vector<std::string> topics, milliseconds limit) {
    const auto state = state_;
    const auto question = state->clock.steady();
    if (question - state->wanted >= state->times.period / 4) {
        state->want_reports(question);  // They have the canaries' latency.
    }
    if (topics.empty()) {
        state->schedule.note_change(question);
        state->follow_schedule();
        co_return;
    }
    state->followed = std::move(topics);
    state->schedule.want_topics(question);
    state->follow_schedule();
    const auto& kafka = state->view.kafka;
    const auto is_read = [&] { return std::max(kafka.taken, kafka.followed) >= question; };
    const auto has_failed = [&] {
        return state->topics_failed >= question || !kafka.failure.empty();
    };
    co_await wait_for_facts(*state, limit, [&] { return is_read() || has_failed(); });
    if (!state->stopped && !is_read() && has_failed()) {
        co_await catch_up(limit);
    }
}

const ClusterView& ViewKeeper::view() {
    state_->view.now = state_->clock.steady();
    state_->view.wall = state_->clock.wall();
    return state_->view;
}

void ViewKeeper::set_notices(std::vector<Notice> notices) {
    state_->view.notices = std::move(notices);
}

CoordinatorState& ViewKeeper::own() {
    return state_->view.own;
}

void ViewKeeper::set_strays(Strays strays) {
    state_->view.strays = std::move(strays);
}

agent_api::Agent* ViewKeeper::agent(std::string_view node) {
    const auto found = state_->named.find(node);
    return found == state_->named.end() ? nullptr : found->second->agent.get();
}

void ViewKeeper::set_agentless(std::shared_ptr<const Agentless> state) {
    state_->metadata.set_agentless();
    state_->view.agentless = std::move(state);
}

}  // namespace ballast::coordinator
