// Keeps one view of the cluster up to date: asks every agent each second, and one broker for the
// metadata as often as its cost allows.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/base/clock.hpp"
#include "coordinator/agents/metadata_reader.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

struct WatchedNode {
    std::string name;  // "kafka-0"
    Role role = Role::kafka;
    int id = 0;
    std::string address;
    std::unique_ptr<agent_api::Agent> agent;
    std::uint16_t port = 0;  // of the agent
};

struct PollTimes {
    std::chrono::milliseconds period{1000};  // from one question to the next
    std::chrono::milliseconds answer{2000};  // of an agent, at most
    std::chrono::milliseconds fresh{5000};   // as in ClusterView, for a small cluster
    MetadataReader::Limits metadata;
};

// Event loop only. Destroying it ends what is under way.
class ViewKeeper {
  public:
    // The clock outlives the executor's work.
    ViewKeeper(boost::asio::any_io_executor executor, const Clock& clock, std::string cluster,
               std::vector<WatchedNode> nodes, PollTimes times = {});
    ~ViewKeeper();
    ViewKeeper(const ViewKeeper&) = delete;
    ViewKeeper& operator=(const ViewKeeper&) = delete;

    // `tell` is called when a report shows another state of a node.
    void on_change(std::function<void()> tell);
    // For a cluster whose nodes others may stop at any time, on the strength of this view.
    void never_rest();
    void start();
    // Until every fact was asked for after this call, or who is asked did not answer; who can be
    // asked cheaply is asked before its turn. At most `limit`: a large cluster's metadata may be
    // older then, as its age says.
    boost::asio::awaitable<void> catch_up(std::chrono::milliseconds limit);
    // Until these topics were read after this call. Other facts are as old as their period allows,
    // so this is not enough for a stop. If they cannot be read by themselves, it catches up.
    boost::asio::awaitable<void> follow(std::vector<std::string> topics,
                                        std::chrono::milliseconds limit);
    // What is known now. It changes while others run: a decision takes one view and awaits nothing.
    const ClusterView& view();
    // In place of those before.
    void set_notices(std::vector<Notice> notices);
    void set_strays(Strays strays);
    CoordinatorState& own();
    void set_agentless(std::shared_ptr<const Agentless> state);
    // The view has these nodes from the next snapshot on, and keeps what it knows of those that
    // stay. Call it after start().
    void set_nodes(std::vector<WatchedNode> nodes);
    // Null: there never was such a node. Lives as long as this.
    agent_api::Agent* agent(std::string_view node);

  private:
    struct State;
    std::shared_ptr<State> state_;
};

}  // namespace ballast::coordinator
