// A broker's rack where its machine says it. Only the coordinator may look at machines: it is asked
// before each start, since the pod may have moved; while it is away the last answer counts.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "agent/recovery/condition.hpp"
#include "common/base/clock.hpp"
#include "common/cluster/node_folder.hpp"

namespace ballast::agent {

struct RackFacts {
    bool answered = false;
    bool known = false;                   // from an earlier start
    std::chrono::milliseconds silent{0};  // the coordinator, since it was asked first
};
enum class RackStep : std::uint8_t {
    take_answer,
    take_known,
    ask_again,
    wait,  // never with a guess
};
// Pure.
RackStep next_rack_step(const RackFacts& facts);

struct RackQuestion {
    NodeFolder folders;
    std::string coordinator;  // its address
    boost::asio::thread_pool& disk;
    const Clock& clock;
    std::function<bool()> is_wanted;  // false: nobody waits for the answer any more
    std::function<void(const std::string&)> tell;
};

// Keeps the rack of this start in the node's folder. Why the start has to wait; nothing: the rack
// is settled, by the document where no machine is to say it.
boost::asio::awaitable<std::optional<StartVerdict>> settle_rack(RackQuestion question);

}  // namespace ballast::agent
