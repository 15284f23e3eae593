// Reads the gauges of gauge_table.hpp from one JVM.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <map>
#include <string_view>
#include <vector>

#include "agent/jmx/jmx_client.hpp"
#include "agent/symptoms/gauge_table.hpp"

namespace ballast::agent {

// Returns the first attribute, if it is a finite number.
std::optional<double> number_in(const jmx::BeanReading& reading);

// One coroutine uses it at a time. The client and the clock outlive it.
class GaugeReader {
  public:
    GaugeReader(jmx::JmxClient& client, const Clock& clock) : client_(client), clock_(clock) {}

    // Returns one reading for each row.
    boost::asio::awaitable<std::vector<GaugeReading>> read();

  private:
    struct Names {
        SteadyTime until{};
        std::vector<jmx::ObjectName> names;
    };
    jmx::JmxClient& client_;
    const Clock& clock_;
    std::map<std::string_view, Names> names_;  // by pattern

    boost::asio::awaitable<void> look_up(std::string_view pattern);
    // Returns the values of each gauge, or nothing for one that is incomplete.
    boost::asio::awaitable<std::vector<std::optional<std::map<std::string, double>>>> read_values(
        std::vector<Gauge> gauges);
};

}  // namespace ballast::agent
