#include "agent/start/replica_replacement.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "agent/facts/replica_state.hpp"
#include "common/base/text.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

// After an unclean stop, the broker leaves the ISR when its session expires.
constexpr std::chrono::seconds kLeavesIsr{25};

boost::asio::awaitable<Result<kafka::EligiblePartition>> ask_partition_state(
    const StartSequence& sequence, NodeIdentity identity, std::string name) {
    const auto dash = name.rfind('-');
    const kafka::TopicCursor partition{
        name.substr(0, dash),
        static_cast<std::int32_t>(parse_integer(name.substr(dash + 1)).value_or(-1))};
    if (!identity.has_left_zookeeper()) {
        co_return co_await ask_zookeeper_for_partition(std::move(identity), partition);
    }
    CO_TRY(auto login, co_await run_blocking(sequence.disk,
                                             [&] { return login_for_brokers(sequence.inputs); }));
    co_return co_await ask_brokers_for_partition(std::move(identity), std::move(login), partition);
}

}  // namespace

boost::asio::awaitable<std::optional<StartVerdict>> replace_replica(const StartSequence& sequence,
                                                                    const Prepared& jvm) {
    auto& requests = sequence.requests;
    const auto now = sequence.clock.steady();
    if (!requests.replica || now >= requests.replica->expires) {
        co_return std::nullopt;
    }
    requests.replica->expires = std::min(requests.replica->expires, now + kLeavesIsr);
    const auto request = *requests.replica;
    const auto& identity = sequence.inputs.identity;
    const auto state = co_await ask_partition_state(
        sequence, using_only(jvm.metadata_from, identity), request.partition);
    requests.replica_problem =
        state ? reason_to_keep_replica(*state, identity.id, request.sound_brokers)
              : state.error().message;
    if (requests.replica_problem.empty() && requests.replica && sequence.is_wanted()) {
        requests.replica.reset();
        const auto moved = co_await run_blocking(
            sequence.disk, [&] { return request.copy.set_aside(request.tag); });
        if (moved) {
            sequence.tell_action(
                {}, fmt::format("moved the copy of {} to {}", request.partition, moved->string()));
        } else {
            requests.replica_problem = moved.error().message;
        }
    }
    co_return StartVerdict{
        .step = StartStep::wait,
        .finding = {.reason = requests.replica_problem.empty()
                                  ? "repeating the start checks"
                                  : fmt::format("the copy of {} is not set aside: {}",
                                                request.partition, requests.replica_problem)},
        .look_again = std::chrono::milliseconds{500}};
}

}  // namespace ballast::agent
