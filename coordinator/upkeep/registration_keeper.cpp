#include "coordinator/upkeep/registration_keeper.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/kafka/broker_registrations.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/upkeep/former_brokers.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

class Registrations {
  public:
    explicit Registrations(const UpkeepParts& parts) : parts_(parts) {}

    net::awaitable<Result<void>> look() {
        const auto candidates = std::exchange(candidates_, {});
        const auto& view = parts_.views.view();
        if (!has_fresh_metadata(view) || !view.kafka.quorum.leader) {
            co_return Result<void>{};  // ZooKeeper forgets a stopped broker by itself
        }
        if (!check_state_current(view)) {
            co_return Result<void>{};
        }
        std::erase_if(cleared_, [&](std::int32_t id) { return is_registered(view.kafka, id); });
        auto* const agent = parts_.views.agent(view.kafka.from);
        if (agent == nullptr) {
            co_return Result<void>{};
        }
        BrokerChannel channel(*agent, BrokerChannel::Use::changes);
        kafka::Exchange exchange(channel, "ballast-coordinator");
        CO_TRY_VOID(co_await exchange.negotiate(kLimit));
        CO_TRY(const auto listed, co_await kafka::ask_fenced_brokers(exchange, kLimit));
        if (listed && listed->empty()) {
            co_return Result<void>{};
        }
        CO_TRY(const auto document, co_await run_blocking(parts_.disk, [&place = parts_.platform] {
                   return place.document();
               }));
        auto fenced = listed.value_or(possible_broker_ids(document, highest_found_));
        std::erase_if(fenced, [&](std::int32_t id) { return !listed && cleared_.contains(id); });
        CO_TRY(candidates_, co_await judge(exchange, document, fenced));
        // A new quorum leader does not know its observers at once, so it takes two looks.
        for (const auto id : candidates) {
            if (candidates_.erase(id) != 0) {
                CO_TRY_VOID(co_await unregister(exchange, document, id));
            }
        }
        co_return Result<void>{};
    }

    bool has_candidates() const { return !candidates_.empty(); }

  private:
    static constexpr kafka::CallLimit kLimit{.time = std::chrono::seconds{5}};

    const UpkeepParts& parts_;
    std::set<std::int32_t> candidates_;  // of the last look
    std::set<std::int32_t> cleared_;     // known not to be registered
    std::int32_t highest_found_ = 0;

    net::awaitable<Result<std::set<std::int32_t>>> judge(kafka::Exchange& exchange,
                                                         const document::Document& document,
                                                         std::vector<std::int32_t> fenced) {
        CO_TRY(const auto quorum, co_await exchange.ask(kafka::ApiKey::describe_quorum,
                                                        kafka::encode_describe_quorum(),
                                                        kafka::decode_describe_quorum, kLimit));
        co_return brokers_to_unregister(parts_.views.view(), document, quorum, fenced);
    }

    // The request has no broker epoch, so the check comes directly before it.
    net::awaitable<Result<void>> unregister(kafka::Exchange& exchange,
                                            const document::Document& document, std::int32_t id) {
        CO_TRY(const auto still, co_await judge(exchange, document, std::vector{id}));
        if (still.empty()) {
            co_return Result<void>{};
        }
        CO_TRY(const bool was_registered, co_await kafka::unregister_broker(exchange, id, kLimit));
        cleared_.insert(id);
        if (was_registered) {
            highest_found_ = std::max(highest_found_, id);
            parts_.tell(fmt::format("unregistered broker {}, which was removed", id));
        }
        co_return Result<void>{};
    }
};

}  // namespace

net::awaitable<void> keep_registrations(UpkeepParts parts) {
    using namespace std::chrono_literals;
    Registrations registrations(parts);
    std::string refusal;
    for (auto next = 3s;; next = registrations.has_candidates() ? 3s : 10s) {
        co_await async_pause(next);
        const auto document = co_await run_blocking(
            parts.disk, [&place = parts.platform] { return place.document(); });
        const auto& view = parts.views.view();
        std::vector<Notice> notices;
        for (const auto& notice : {former_brokers_notice(view),
                                   document ? split_notice(view, *document) : std::nullopt}) {
            if (notice) {
                notices.push_back(*notice);
            }
        }
        parts.set_notices(std::move(notices));
        const auto looked = co_await registrations.look();
        if (!looked && looked.error().kind == ErrorKind::refused &&
            std::exchange(refusal, looked.error().code) != looked.error().code) {
            parts.tell("cannot unregister removed brokers yet: " + looked.error().message);
        }
    }
}

}  // namespace ballast::coordinator
