#include "coordinator/cli/node/stop_judge.hpp"

#include <json/value.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <memory>
#include <optional>

#include "common/base/json.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/agents/view_keeper.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/status/pages.hpp"
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {
namespace {

using coordinator::StopRequest;
using coordinator::StopVerdict;

std::vector<coordinator::WatchedNode> to_watched(const std::vector<NodeIdentity>& nodes,
                                                 const agent_api::Agents& agents) {
    std::vector<coordinator::WatchedNode> watched;
    watched.reserve(nodes.size());
    for (const auto& node : nodes) {
        watched.push_back({.name = node.name,
                           .role = node.role,
                           .id = node.id,
                           .address = node.address,
                           .agent = agents(node),
                           .port = node.ports.control});
    }
    return watched;
}

// The coordinator's reader of the cluster state, which runs only during read(). It is kept between
// two questions, because a large cluster's settings take several snapshots.
class OwnView {
  public:
    OwnView(const std::vector<NodeIdentity>& nodes, const agent_api::Agents& agents)
        : keeper_(loop_.get_executor(), clock_, nodes.front().cluster, to_watched(nodes, agents)) {
        keeper_.start();
        catch_up();  // A snapshot counts only if it is newer than the agents' first reports.
    }

    // After a failed snapshot, catch_up() does not wait for the next one.
    const coordinator::ClusterView& read() {
        const auto asked = clock_.steady();
        catch_up();
        while (keeper_.view().kafka.taken < asked && clock_.steady() < asked + kCatchesUp) {
            loop_.run_one_for(std::chrono::milliseconds{100});
        }
        return keeper_.view();
    }

  private:
    static constexpr std::chrono::seconds kCatchesUp{3};

    void catch_up() {
        bool is_done = false;
        boost::asio::co_spawn(loop_, keeper_.catch_up(kCatchesUp),
                              [&](const std::exception_ptr& /*thrown*/) { is_done = true; });
        while (!is_done) {
            loop_.run_one();
        }
    }

    SystemClock clock_;
    boost::asio::io_context loop_{1};
    coordinator::ViewKeeper keeper_;
};

Result<StopVerdict> reserve_at_coordinator(const ClusterFolder& folder,
                                           const StopRequest& request) {
    const auto body = api::write(
        api::StopReservationRequest{.nodes = request.nodes,
                                    .restart = request.restarts,
                                    .allow_unavailable = request.policy.allow_unavailable});
    TRY(const auto server, find_coordinator(folder));
    const auto answer = ask_coordinator(
        server, {.method = "POST", .target = "/v1/stop-reservations", .body = to_json(body)});
    if (!answer) {
        return std::unexpected(answer.error());
    }
    StopVerdict verdict{.is_excusable = (*answer)["excusable"] == true,
                        .is_settling = (*answer)["settling"] == true};
    const auto& stop = (*answer)["may_stop"];
    using enum coordinator::Answer;
    verdict.stop.answer = stop["answer"] == "yes" ? yes : stop["answer"] == "no" ? no : unknown;
    for (const auto& blocker : stop["blockers"]) {
        verdict.stop.blockers.push_back(
            {.code = text_member(blocker, "code"), .message = text_member(blocker, "message")});
    }
    return verdict;
}

}  // namespace

StopJudge make_stop_judge(const ClusterChoice& choice, const ClusterFolder& folder,
                          const agent_api::Agents& agents) {
    return [&choice, &folder, &agents, own = std::shared_ptr<OwnView>()](
               const StopRequest& request) mutable -> Result<StopVerdict> {
        auto served = reserve_at_coordinator(folder, request);
        if (served) {
            return served;
        }
        if (!own) {
            TRY(const auto nodes, current_nodes(folder));
            own = std::make_shared<OwnView>(nodes, agents);
        }
        const auto absence = coordinator_absence(folder);
        auto verdict = judge_requested_stop(own->read(), request);
        if (!absence && !verdict.is_harmless) {
            return served;
        }
        choice.on_acting_directly(absence.value_or(served.error()));
        if (verdict.stop.answer == coordinator::Answer::yes) {
            own.reset();
        }
        return verdict;
    };
}

}  // namespace ballast::cli
