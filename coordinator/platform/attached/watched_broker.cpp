// Reports the state of a broker from what it answers on its listener.
#include "common/kafka/broker_questions.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/direct/broker_version.hpp"
#include "coordinator/platform/attached/watched_node.hpp"

namespace ballast::coordinator {
namespace {

using boost::asio::awaitable;

class WatchedBroker final : public WatchedNodeAgent {
  public:
    using WatchedNodeAgent::WatchedNodeAgent;

  private:
    std::string version_;
    SteadyTime version_due_{};

    awaitable<Result<void>> probe(std::chrono::milliseconds limit) {
        BrokerChannel channel(relay_);
        kafka::Exchange exchange(channel, "ballast");
        CO_TRY_VOID(co_await exchange.negotiate({.time = limit}));
        CO_TRY(const auto metadata, co_await kafka::ask_metadata(exchange, {}, {.time = limit}));
        all_.state->uses_zookeeper = !exchange.version(kafka::ApiKey::describe_quorum);
        all_.state->features = exchange.api_versions().features;
        CO_TRY_VOID(all_.cluster->learn(metadata));
        if (own_.restart.is_active || clock_.steady() >= version_due_) {
            const auto version = co_await read_broker_version(exchange, node_.id, {.time = limit});
            if (!version && version.error().kind != ErrorKind::refused) {
                co_return std::unexpected(version.error());
            }
            version_ = version.value_or("");
            version_due_ = clock_.steady() + std::chrono::seconds{10};
        }
        co_return Result<void>();
    }

    awaitable<Result<agent_api::NodeReport>> observe(std::chrono::milliseconds limit) override {
        const auto answered = co_await probe(limit);
        if (!answered) {
            version_.clear();
            version_due_ = {};
        }
        const auto broker = all_.cluster->broker(node_.id);
        const bool is_gone =
            !broker.is_registered || (!answered && answered.error().code == "CONNECTION_REFUSED");
        co_await follow(is_gone ? Presence::gone : answered ? Presence::serves : Presence::unknown);
        auto node = begin_report();
        node.address = broker.address.host;
        node.rack = broker.address.rack;
        node.versions.program = version_;
        node.disks = own_.disks;
        node.broker = agent_api::BrokerFigures{.offline_log_dirs = own_.offline_log_dirs};
        node.canary = all_.canary.figures(node_.id);
        if (own_.restart.is_active) {
            co_return node;
        }
        if (!broker.is_registered && own_.lacks_listener) {
            co_return fail(ErrorKind::unreachable, kLacksListener);
        }
        if (!broker.is_registered) {
            node.state = node_state::kStopped;
            node.reason = kNotListed;
            node.next_step = kStartBroker;
        } else if (!answered) {
            co_return std::unexpected(answered.error());
        }
        co_return node;
    }
};

}  // namespace

std::unique_ptr<agent_api::Agent> watch_broker(AttachedNodes& all, NodeIdentity node) {
    return std::make_unique<WatchedBroker>(all, std::move(node));
}

}  // namespace ballast::coordinator
