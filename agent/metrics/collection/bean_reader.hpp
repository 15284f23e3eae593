// The beans of a JVM with those attributes that somebody wants.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agent/jmx/jmx_client.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent::metrics {

// Used by one coroutine, which outlives its calls, on one strand.
class BeanReader {
  public:
    struct Wanted {
        std::function<bool(std::string_view domain)> domain;
        std::function<bool(const jmx::ObjectName&)> bean;
        std::function<bool(const jmx::ObjectName&, std::string_view attribute)> attribute;
    };
    struct Reading {
        std::vector<jmx::Bean> beans;
        std::vector<std::string> problems;  // at most 20
    };

    BeanReader(boost::asio::any_io_executor executor, const Clock& clock, jmx::JmxTarget target);

    // What could be read within the limit. Errors: of JmxClient, where not even the list of beans
    // came.
    boost::asio::awaitable<Result<Reading>> read(Wanted wanted, std::chrono::milliseconds limit);
    // The same, each bean handed on as soon as it is read: a broker may have 100,000. The problems.
    using OnBean = std::function<void(jmx::Bean)>;
    boost::asio::awaitable<Result<std::vector<std::string>>> read_each(
        Wanted wanted, OnBean on_bean, std::chrono::milliseconds limit);
    // Where no more reads come while the JVM lives on.
    boost::asio::awaitable<void> close(std::chrono::milliseconds limit);

  private:
    const Clock& clock_;
    jmx::JmxClient client_;
    // By class where its beans all have the same, else by the bean's name. What a read() does not
    // need is dropped.
    struct Known {
        jmx::BeanInfo info;
        std::uint64_t used = 0;  // the last read() that needed it
    };
    std::map<std::string, Known> by_class_;
    std::map<std::string, Known> by_bean_;
    std::uint64_t reads_ = 0;

    const jmx::BeanInfo* known(const jmx::BeanInstance& bean);
    boost::asio::awaitable<void> learn(const std::vector<jmx::BeanInstance>& beans,
                                       SteadyTime deadline, std::vector<std::string>& problems);
    boost::asio::awaitable<Result<void>> read_domain(const std::string& domain,
                                                     const Wanted& wanted, const OnBean& on_bean,
                                                     SteadyTime deadline,
                                                     std::vector<std::string>& problems);
};

}  // namespace ballast::agent::metrics
