// What a rule file would make of the beans of a running JVM; nothing is changed by it.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "agent/jmx/jmx_client.hpp"
#include "agent/metrics/rules/configuration.hpp"
#include "agent/metrics/rules/rule_check.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent::metrics {

struct RuleTrial {
    RuleCheck check;
    std::size_t beans = 0;              // that the file asks for
    std::size_t checked = 0;            // of them; fewer where the time ended before
    std::chrono::nanoseconds read{0};   // the time that reading them took, mostly once for a JVM
    std::vector<std::string> problems;  // of reading, at most 20
};

// Within `limit`, up to one run of a pattern; lets others work on the executor in between.
// Errors: as of BeanReader::read().
boost::asio::awaitable<Result<RuleTrial>> try_rules(
    std::shared_ptr<const Configuration> configuration, boost::asio::any_io_executor executor,
    const Clock& clock, jmx::JmxTarget target, std::chrono::milliseconds limit);

}  // namespace ballast::agent::metrics
