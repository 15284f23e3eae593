// Reports the state of a dedicated controller from its port and from the leader of the quorum.
#include "coordinator/direct/controller_state.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/platform/attached/watched_node.hpp"

namespace ballast::coordinator {
namespace {

using boost::asio::awaitable;

// With the wait for a fetch, it stays below the time for which `may-stop` waits for fresh reports.
constexpr std::chrono::milliseconds kPortLimit{1000};
// A controller opens its port soon after its first fetch.
constexpr std::chrono::seconds kPortOpens{30};

class WatchedController final : public WatchedNodeAgent {
  public:
    using WatchedNodeAgent::WatchedNodeAgent;

  private:
    ControllerPort port_;
    std::optional<SteadyTime> port_expected_until_;  // It is empty if the port was never open.
    std::map<std::string, DirectAgent> brokers_;

    awaitable<Fetching> ask_leader() {
        const auto& view = all_.view();
        const auto* const source = find_node(view, view.kafka.from);
        // Without a leader, the request would only wait in the broker.
        if (source == nullptr || !has_fresh_quorum(view)) {
            co_return Fetching::unknown;
        }
        auto& broker = brokers_.try_emplace(source->name, all_.cluster, source->id).first->second;
        co_return co_await await_fetch(broker, node_.id, kPortLimit);
    }

    // An answer of its own is enough, unless it has to show that it has caught up.
    bool needs_fetch(const PortReading& port) const {
        if (own_.restart.is_active) {
            return port.state == PortState::unreachable ||
                   (port.state == PortState::refused && !own_.restart.has_left()) ||
                   (port.is_open() && own_.restart.has_left());
        }
        const auto* const voter = find_voter(all_.view(), node_.id);
        return port.state != PortState::answers || voter == nullptr || !voter->follows ||
               own_.state != node_state::kServing;
    }

    awaitable<Result<agent_api::NodeReport>> observe(std::chrono::milliseconds /*limit*/) override {
        const auto address = all_.cluster->controllers()[node_.id];
        const auto port =
            co_await port_.read(address, all_.cluster->connector().tls().context, kPortLimit);
        const auto fetching = needs_fetch(port) ? co_await ask_leader() : Fetching::unknown;
        co_await follow(controller_presence(port, fetching, own_.restart.has_left()));
        if (port.is_open() || (port_expected_until_ && fetching != Fetching::yes)) {
            port_expected_until_ = clock_.steady() + kPortOpens;
        }
        const bool expects_port = port_expected_until_ > clock_.steady();
        if (expects_port || (!address.address.empty() && fetching == Fetching::no)) {
            all_.state->unwatched_controllers.erase(node_.name);
        } else {
            all_.state->unwatched_controllers[node_.name] = describe_unwatched(node_.name, port);
        }
        auto node = begin_report();
        node.address = address.address;
        node.versions.program = port.version;
        if (own_.restart.is_active) {
            co_return node;
        }
        const auto seen = controller_state(port, fetching, expects_port);
        if (seen.state.empty()) {
            co_return fail(ErrorKind::unreachable,
                           "the active controller cannot be asked about it" +
                               (port.problem.empty() ? "" : ", and " + port.problem));
        }
        node.state = seen.state;
        node.reason = seen.reason;
        node.next_step = seen.next_step;
        co_return node;
    }
};

}  // namespace

std::unique_ptr<agent_api::Agent> watch_controller(AttachedNodes& all, NodeIdentity node) {
    return std::make_unique<WatchedController>(all, std::move(node));
}

}  // namespace ballast::coordinator
