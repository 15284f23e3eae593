#include "agent/acls/acl_observer.hpp"

#include <fmt/format.h>

#include <utility>

#include "agent/relay/broker_login.hpp"
#include "agent/relay/peer_login.hpp"
#include "common/base/files.hpp"
#include "common/kafka/loggers.hpp"
#include "common/net/address.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;

constexpr const char* kEveryRequest = "DEBUG";
constexpr std::chrono::seconds kLevelLimit{4};

bool logs_every_request(std::string_view level) {
    return level == kEveryRequest || level == "TRACE";
}

net::awaitable<Result<kafka::Connection>> log_in_to_own_jvm(const NodeIdentity& node) {
    if (node.role == Role::kafka) {
        co_return co_await log_in(BrokerLogin::of(node), "ballast-agent", kLevelLimit);
    }
    CO_TRY(auto login, PeerLogin::for_controllers(node));
    co_return co_await log_in_as_peer(std::move(login), node.address, own_address(node.address),
                                      kLevelLimit);
}

net::awaitable<Result<std::string>> read_authorizer_level(const NodeIdentity& node) {
    CO_TRY(auto connection, co_await log_in_to_own_jvm(node));
    CO_TRY(auto loggers,
           co_await kafka::read_loggers(connection.exchange(), node.id, {.time = kLevelLimit}));
    co_return loggers[kAuthorizerLogger];
}

net::awaitable<Result<void>> set_authorizer_level(const NodeIdentity& node, std::string level) {
    CO_TRY(auto connection, co_await log_in_to_own_jvm(node));
    co_return co_await kafka::set_loggers(connection.exchange(), node.id, {kAuthorizerLogger},
                                          std::move(level), {.time = kLevelLimit});
}

}  // namespace

AuthorizerLevel AuthorizerLevel::of(const NodeIdentity& node) {
    return {
        .read = [&node] { return read_authorizer_level(node); },
        .set = [&node](std::string level) { return set_authorizer_level(node, std::move(level)); }};
}

AclObserver::AclObserver(const Clock& clock, net::thread_pool& disk, std::filesystem::path record,
                         AuthorizerLevel level)
    : clock_(clock),
      disk_(disk),
      record_(std::move(record)),
      level_(std::move(level)),
      earlier_level_(read_file(record_).value_or("")) {}

net::awaitable<Result<agent_api::AclUses>> AclObserver::observe(agent_api::AclUsesRequest request,
                                                                std::string jvm) {
    CO_TRY(const auto turn, co_await turns_.take());
    if (!observation_ || observation_->id != request.observation) {
        observation_.reset();
        CO_TRY_VOID(co_await raise_level());
        observation_ = Observation{.id = request.observation, .jvm = jvm};
        request.known = 0;
        if (!request.is_first) {
            observation_->tally.note_gap(
                "was not observed for a while, because its agent restarted or was not reached");
        }
    }
    auto& observation = *observation_;
    observation.lease_end = clock_.steady() + agent_api::kAclUsesLease;
    if (observation.jvm != jvm) {
        observation.tally.note_gap("stopped or restarted");
    } else if (!observation.has_ended) {
        CO_TRY_VOID(co_await catch_up(observation));
    }
    if (request.is_last) {
        observation.has_ended = true;
        (void)co_await restore_level();  // If this fails, keep_restoring() repeats it.
    }
    co_return observation.tally.uses_after(request.known);
}

net::awaitable<Result<void>> AclObserver::restore_if_unused() {
    CO_TRY(const auto turn, co_await turns_.take());
    if (observation_ && clock_.steady() > observation_->lease_end) {
        observation_.reset();
    }
    if (observation_ && !observation_->has_ended) {
        co_return Result<void>{};
    }
    co_return co_await restore_level();
}

net::awaitable<void> AclObserver::keep_restoring() {
    for (;;) {
        co_await async_pause(std::chrono::seconds{1});
        (void)co_await restore_if_unused();
    }
}

bool AclObserver::consumes(const LogEntry& entry) {
    // TRACE has the checks that grant nothing, such as those for a list of authorized operations.
    if (entry.logger != kAuthorizerLogger || entry.level == LogLevel::trace) {
        return false;
    }
    if (observation_ && !observation_->has_ended && observation_->tally.add(entry.message)) {
        observation_->logged_until = entry.time;
    }
    return entry.level == LogLevel::debug && !earlier_level_.empty();
}

void AclObserver::on_dropped_lines() {
    if (observation_ && !observation_->has_ended) {
        observation_->tally.note_gap("logged requests faster than its agent could read them");
    }
}

net::awaitable<Result<void>> AclObserver::raise_level() {
    CO_TRY(const auto level, co_await level_.read());
    if (level.empty()) {
        co_return fail(ErrorKind::refused, "it has no authorizer that logs requests");
    }
    if (logs_every_request(level)) {
        co_return Result<void>{};
    }
    CO_TRY_VOID(co_await run_blocking(
        disk_, [record = record_, level] { return write_file_durably(record, level); }));
    earlier_level_ = level;
    const auto raised = co_await level_.set(kEveryRequest);
    may_rise_until_ = raised ? SteadyTime{} : clock_.steady() + std::chrono::minutes{5};
    co_return raised;
}

// A level that somebody else has set meanwhile stays, and so does that of a new JVM.
net::awaitable<Result<void>> AclObserver::restore_level() {
    if (earlier_level_.empty()) {
        co_return Result<void>{};
    }
    CO_TRY(const auto level, co_await level_.read());
    if (level == kEveryRequest) {
        CO_TRY_VOID(co_await level_.set(earlier_level_));
    } else if (clock_.steady() < may_rise_until_) {
        co_return Result<void>{};
    }
    co_await run_blocking(disk_, [record = record_] {
        std::error_code error;
        return std::filesystem::remove(record, error);
    });
    earlier_level_.clear();
    co_return Result<void>{};
}

net::awaitable<Result<void>> AclObserver::catch_up(Observation& observation) {
    const auto asked = std::chrono::floor<std::chrono::milliseconds>(clock_.wall());
    observation.logged_until = {};  // The clock may have been set back.
    CO_TRY(const auto level, co_await level_.read());
    if (!logs_every_request(level)) {
        observation.tally.note_gap(fmt::format(
            "stopped logging requests, because somebody set {} to {}", kAuthorizerLogger, level));
        co_return Result<void>{};
    }
    for (const auto end = clock_.steady() + kLevelLimit; observation.logged_until < asked;) {
        if (clock_.steady() > end) {
            co_return fail(ErrorKind::timed_out,
                           "its log does not show the agent's own request; a custom authorizer "
                           "must log as Kafka's own does");
        }
        co_await async_pause(std::chrono::milliseconds{20});
    }
    co_return Result<void>{};
}

}  // namespace ballast::agent
