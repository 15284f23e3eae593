#include "coordinator/cli/up/takeover.hpp"

#include <fmt/format.h>
#include <poll.h>

#include <algorithm>
#include <map>
#include <optional>

#include "common/base/collect.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/platform/local/lost_jvm_agent.hpp"
#include "coordinator/platform/local/lost_jvms.hpp"

namespace ballast::cli {
namespace {

// Replicas catch up within seconds after a clean restart; what takes longer is for the next `up`.
constexpr std::chrono::minutes kTakeoverPatience{2};
constexpr int kTakeoverPause = 500;

class LostNodesHere final : public LostNodes {
  public:
    LostNodesHere(const TakeoverInput& input, const std::vector<LostNode>& lost)
        : input_(input), coordinator_(find_coordinator(input.start.folder())) {
        for (const auto& node : lost) {
            auto agent = LostJvmAgent::start(input.start.agent_binary(),
                                             input.start.folder().node(node.identity.name),
                                             node.jvm.process);
            if (agent) {  // else the coordinator does not hear of the node, and says so
                agents_[node.identity.name] = *std::move(agent);
            }
        }
    }

    Result<Json::Value> ask(std::string target) const {
        return coordinator_ ? ask_coordinator(*coordinator_, {.target = std::move(target)})
                            : std::unexpected(coordinator_.error());
    }

    SpareAnswer may_stop(const std::string& node) override {
        if (!input_.processes.find_jvm(input_.start.folder().node(node))) {
            return {SpareAnswer::Kind::yes, {}};  // it has ended meanwhile
        }
        return read_spare_answer(
            ask(fmt::format("/v1/may-stop?node={}&allow_unavailable=true", node)));
    }

    bool wait(const std::string& node, const std::string& why) override {
        if (!area_) {
            area_.emplace(input_.terminal);
        }
        area_->show({{progress_line(input_.terminal, node, Colour::yellow, "waiting", why), {}}});
        ::poll(nullptr, 0, kTakeoverPause);
        return !input_.broken_off();
    }

    Result<void> restart(const std::string& node) override {
        area_.reset();
        agents_.erase(node);
        TRY_VOID(input_.start.start_node(node));
        const auto waited = input_.wait({input_.start.waited_node(node)});
        if (waited.verdict == Verdict::ready) {
            return {};
        }
        return fail(waited.verdict == Verdict::timed_out ? ErrorKind::timed_out : ErrorKind::io,
                    fmt::format("{} has a new ballast-init but is not ready yet: {}", node,
                                describe(waited.nodes.front())));
    }

  private:
    const TakeoverInput& input_;
    Result<Coordinator> coordinator_;
    std::map<std::string, std::unique_ptr<LostJvmAgent>> agents_;
    std::optional<LiveArea> area_;
};

// Leaders are the last; where they are not known, any order does.
std::vector<std::string> order_of(const std::vector<LostNode>& lost,
                                  const Result<Json::Value>& told) {
    const auto nodes = to_vector(lost, &LostNode::identity);
    return takeover_order(nodes, told ? (*told)["controller"].asString() : "",
                          told ? (*told)["zookeeper"]["leader"].asString() : "");
}

int tell(const LeftJvm& left, Terminal& terminal) {
    print_problem(
        terminal,
        fmt::format(
            "{}: its JVM lost its ballast-init and is still running unsupervised: {}\n  next: {}",
            left.node, left.why,
            left.allowing_helps ? "run `ballast up --allow-unavailable` to restart it anyway; "
                                  "partitions may be unavailable during the restart"
                                : "run `ballast up` again once that is resolved"));
    return left.answer == SpareAnswer::Kind::unknown ? kExitUnreachable : kExitRefused;
}

}  // namespace

int take_over_lost_nodes(const TakeoverInput& input) {
    const auto lost = input.start.lost_nodes();
    const auto answers = input.start.await_coordinator();
    LostNodesHere nodes(input, lost);
    const auto left =
        take_over(order_of(lost, nodes.ask("/v1/cluster")), nodes,
                  {.consent = input.consent,
                   .patience = answers ? kTakeoverPatience : std::chrono::milliseconds{0}},
                  input.clock);
    if (!left) {
        print_problem(
            input.terminal,
            left.error().message +
                "; JVMs without a ballast-init keep running; run `ballast up` again to resume");
        return left.error().kind == ErrorKind::timed_out ? kExitTimedOut : kExitNo;
    }
    int code = kExitDone;
    for (const auto& jvm : *left) {
        code = std::max(code, tell(jvm, input.terminal));
    }
    return code;
}

}  // namespace ballast::cli
