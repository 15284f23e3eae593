// Any MBean of a JVM, looked at by a person: which there are, what they have and what that says.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstddef>
#include <string>
#include <vector>

#include "agent/jmx/jmx_client.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent::jmx {

struct BeanQuestion {
    std::string pattern;                  // as of JmxClient::query_names()
    std::vector<std::string> attributes;  // empty: all where one bean matches, else none
    std::string after;                    // only beans whose names sort behind it
    std::size_t most = 1000;              // beans in the answer
};

struct ShownAttribute {
    std::string name;
    std::string type;  // this and the description only where one bean matches
    std::string description;
    Result<Value> value;  // or why it cannot be read
};

struct ShownBean {
    ObjectName name;
    std::string class_name;
    std::string description;  // only where one bean matches
    std::vector<ShownAttribute> attributes;
};

struct BeanPage {
    std::size_t matching = 0;      // beans in all
    std::vector<ShownBean> beans;  // sorted by name; without those that have no wanted attribute
    std::string next;              // where to go on: BeanQuestion::after; empty: that was all
};

// Within `limit`. Errors: as of JmxClient, and not_found where the one bean that matches has no
// such attribute (the message says which it has).
boost::asio::awaitable<Result<BeanPage>> browse(JmxClient& client, const Clock& clock,
                                                BeanQuestion question,
                                                std::chrono::milliseconds limit);

}  // namespace ballast::agent::jmx
