// Reads MBeans through a node's agent, page by page.
#pragma once

#include <json/forwards.h>

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <functional>
#include <string>
#include <string_view>

#include "common/agent_api/agent.hpp"

namespace ballast::coordinator {

// It is valid only during the visit.
struct VisitedBean {
    std::string_view name;
    const Json::Value& attributes;

    // A property of its name, such as `topic`. It is empty if there is none.
    std::string_view property(std::string_view key) const;
    // It is 0 if the attribute is missing or not a number.
    double number(std::string_view attribute) const;
};

// An empty `attribute` reads all of them. Errors: those of ask(), invalid.
boost::asio::awaitable<Result<void>> visit_beans(agent_api::Agent& agent, std::string pattern,
                                                 std::string attribute,
                                                 std::chrono::milliseconds limit,
                                                 std::function<void(const VisitedBean&)> visit);

}  // namespace ballast::coordinator
