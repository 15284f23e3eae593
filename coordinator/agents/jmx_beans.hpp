// Reads MBeans through a node's agent, page by page.
#pragma once

#include <json/forwards.h>

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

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

// Visits one answer of /v1/jmx. Returns where the next page begins, or nothing after the last one.
Result<std::string> visit_bean_page(std::string_view text,
                                    const std::function<void(const VisitedBean&)>& visit);

// The names of the attributes must need no escaping in a URL. Errors: those of ask(), invalid.
boost::asio::awaitable<Result<void>> visit_beans(agent_api::Agent& agent, std::string pattern,
                                                 std::vector<std::string> attributes,
                                                 std::chrono::milliseconds limit,
                                                 std::function<void(const VisitedBean&)> visit);

}  // namespace ballast::coordinator
