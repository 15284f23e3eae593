// What the coordinator's background tasks work with. All of it outlives the event loop's work.
#pragma once

#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/agents/view_keeper.hpp"
#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {

struct UpkeepParts {
    const Clock& clock;
    ViewKeeper& views;
    Platform& platform;
    boost::asio::thread_pool& disk;
    std::function<void(const std::string&)> tell;          // as an event
    std::function<void(std::vector<Notice>)> set_notices;  // replaces those of this task
};

}  // namespace ballast::coordinator
