#include "coordinator/usage/client_load_keeper.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/collect.hpp"
#include "common/document/protocol_version.hpp"
#include "common/http/target.hpp"
#include "common/net/pause.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/guard/requests.hpp"
#include "coordinator/inventory/temporary_quota.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/client_errors.hpp"
#include "coordinator/usage/node_questions.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using namespace std::chrono_literals;

net::awaitable<Result<ClientReading>> read_clients_of(const GateParts& parts, std::string broker) {
    constexpr int kMostPages = 10;
    const auto end = parts.clock.steady() + 10s;
    ClientReading reading;
    for (std::size_t meter = 0; meter < kClientMeters.size(); ++meter) {
        for (auto query : client_queries(kClientMeters.at(meter))) {
            for (int page = 0; page == 0 || !query["after"].empty(); ++page) {
                if (page == kMostPages) {
                    co_return fail(ErrorKind::invalid,
                                   "it has metrics for more than 20,000 clients");
                }
                auto* const agent = parts.agent(broker);
                if (agent == nullptr) {
                    co_return fail(ErrorKind::unreachable, "it is not monitored");
                }
                const auto left =
                    std::chrono::ceil<std::chrono::milliseconds>(end - parts.clock.steady());
                CO_TRY(const auto text,
                       co_await agent->ask({.target = http::make_target("/v1/jmx", query)},
                                           std::max(left, 1ms)));
                CO_TRY(query["after"], add_client_page(text, meter, reading));
            }
        }
    }
    co_return reading;
}

class ClientLoadKeeper {
  public:
    ClientLoadKeeper(const GateParts& parts,
                     std::function<void(const std::string&, const std::string& by)> tell)
        : parts_(parts), tell_(std::move(tell)) {}

    // The caller removes the temporary quota afterwards, whatever the result is.
    net::awaitable<Result<ClientLoad>> measure(const ClientMeasurement& wanted) {
        CO_TRY_VOID(co_await remove_temporary_quotas());
        CO_TRY(const auto facts, co_await read_facts(wanted.by));
        const auto quota = plan_temporary_quota(wanted.by, facts);
        if (!quota.changes.empty()) {
            CO_TRY_VOID(co_await change(quota));
            tell_(fmt::format("set a temporary quota to measure the load of each {} (by {})",
                              wanted.by == ClientsBy::user ? "user" : "client ID", wanted.caller),
                  wanted.caller);
            CO_TRY_VOID(co_await wait_until_listed(true));
        }
        const bool is_default = !quota.entity.begin()->second;
        const auto began = parts_.clock.steady();
        ClientTally tally(wanted.by);
        for (const auto time : client_reading_times(wanted.duration)) {
            // Slow readings must not prolong the measurement.
            if (time != wanted.duration && parts_.clock.steady() > began + time) {
                continue;
            }
            CO_TRY_VOID(co_await wait_for_reading(began + time, wanted, is_default));
            co_await read_brokers([&](const std::string& broker, const Result<ClientReading>& one) {
                tally.add(broker, one);
            });
            const auto view = parts_.view();
            for (const auto& node : view->nodes) {
                if (const auto* const clients = client_errors_of(*view, node)) {
                    tally.add_throttled(clients->throttled);
                }
            }
        }
        co_return tally.load(facts, quota);
    }

    net::awaitable<Result<void>> remove_temporary_quotas() {
        CO_TRY(const auto quotas, co_await read_quotas());
        if (quotas.temporary.empty()) {
            co_return Result<void>{};
        }
        for (const auto& quota : quotas.temporary) {
            CO_TRY_VOID(co_await change(removal_of(quota)));
        }
        tell_("removed the temporary quota that measured the load of clients", {});
        co_return co_await wait_until_listed(false);
    }

  private:
    const GateParts& parts_;
    std::function<void(const std::string&, const std::string& by)> tell_;

    net::awaitable<Result<SplitQuotas>> read_quotas() {
        CO_TRY(auto quotas, co_await ask_responding_broker(parts_, BrokerChannel::Use::reads,
                                                           kafka::ApiKey::describe_client_quotas,
                                                           kafka::encode_describe_client_quotas(),
                                                           kafka::decode_describe_client_quotas));
        co_return split_quotas(std::move(quotas));
    }

    net::awaitable<Result<void>> change(guard::QuotaChange quota) {
        CO_TRY(const auto approved, guard::approve(std::move(quota), {}));
        co_return co_await ask_responding_broker(
            parts_, BrokerChannel::Use::changes, kafka::ApiKey::alter_client_quotas,
            guard::request_for(std::span(&approved, 1)), kafka::decode_alter_client_quotas);
    }

    // A KRaft broker learns of a change a moment after the controller has accepted it.
    net::awaitable<Result<void>> wait_until_listed(bool is_listed) {
        for (const auto end = parts_.clock.steady() + 5s; parts_.clock.steady() < end;) {
            CO_TRY(const auto quotas, co_await read_quotas());
            if (quotas.temporary.empty() != is_listed) {
                co_return Result<void>{};
            }
            co_await async_pause(100ms);
        }
        co_return fail(ErrorKind::timed_out,
                       "a broker did not apply a change of the temporary quota within 5 s");
    }

    // The quotas are read last, so that little time passes between that and the change.
    net::awaitable<Result<QuotaFacts>> read_facts(ClientsBy by) {
        QuotaFacts facts;
        facts.remembers_types =
            std::ranges::any_of(nodes_of(*parts_.view(), Role::kafka), [](const NodeView* node) {
                return !node->version.empty() && document::is_older_minor(node->version, "4.2");
            });
        if (facts.remembers_types && by == ClientsBy::user) {
            co_await read_brokers([&](const std::string&, const Result<ClientReading>& reading) {
                facts.measures_client_ids |=
                    reading && std::ranges::any_of(*reading, [](const auto& entry) {
                        return !entry.first.client_id.empty();
                    });
            });
        }
        CO_TRY(auto quotas, co_await read_quotas());
        facts.real = std::move(quotas.real);
        co_return facts;
    }

    // The default user's quota takes precedence over those of client IDs, so it has to give way to
    // any quota that somebody sets.
    net::awaitable<Result<void>> wait_for_reading(SteadyTime due, const ClientMeasurement& wanted,
                                                  bool is_default) {
        while (parts_.clock.steady() < due) {
            co_await async_pause(
                std::min<SteadyTime::duration>(due - parts_.clock.steady(), 500ms));
            if (wanted.is_cancelled) {
                co_return fail(ErrorKind::refused, "the measurement was cancelled");
            }
            if (!is_default) {
                continue;
            }
            if (const auto quotas = co_await read_quotas();
                quotas && has_metered_quota(quotas->real)) {
                co_return fail(ErrorKind::refused,
                               "the measurement ended early, because somebody set a quota that it "
                               "could have overridden; run the command again");
            }
        }
        co_return Result<void>{};
    }

    // Reads all brokers at once, so that their rates cover the same seconds.
    net::awaitable<void> read_brokers(
        std::function<void(const std::string&, const Result<ClientReading>&)> take) {
        co_await ask_nodes_at_once<ClientReading>(
            to_vector(nodes_of(*parts_.view(), Role::kafka), &NodeView::name),
            [this](const std::string& broker) { return read_clients_of(parts_, broker); },
            std::move(take));
    }
};

}  // namespace

net::awaitable<void> keep_client_load(
    const GateParts& parts, Usage& usage,
    std::function<void(const std::string&, const std::string& by)> tell) {
    ClientLoadKeeper keeper(parts, std::move(tell));
    // An earlier coordinator may have left a quota, and a request that timed out may still set one.
    // The search for them is therefore repeated, at growing intervals.
    std::chrono::seconds interval = 1s;
    for (auto due = parts.clock.steady();;) {
        co_await async_pause(1s);
        // No request replaces a measurement that has no outcome.
        if (usage.clients && !usage.clients->outcome) {
            auto load = co_await keeper.measure(*usage.clients);
            const auto removed = co_await keeper.remove_temporary_quotas();
            if (load && !removed) {
                load->warnings.push_back(fmt::format(
                    "the temporary quota could not be removed yet ({}); it limits nobody, and the "
                    "coordinator keeps trying",
                    removed.error().message));
            }
            usage.clients->outcome = std::move(load);
            interval = 1s;
            due = parts.clock.steady();
        } else if (parts.clock.steady() >= due) {
            const auto removed = co_await keeper.remove_temporary_quotas();
            interval = removed ? std::min<std::chrono::seconds>(2 * interval, 5min) : 2s;
            due = parts.clock.steady() + interval;
        }
    }
}

}  // namespace ballast::coordinator
