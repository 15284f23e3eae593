// min.insync.replicas as each broker itself has it: what it applies, as a leader, to topics that
// have none of their own. Only it can tell, and does so from its memory. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/kafka/describe_configs.hpp"

namespace ballast::coordinator {

class BrokerMinIsr {
  public:
    struct Times {
        std::chrono::seconds forget{30};  // a value this old is not known any more
        // Who did not tell is asked again after that; twice as long each time, up to the last.
        std::chrono::seconds after_silence{5};
        std::chrono::seconds longest_silence{60};
    };

    explicit BrokerMinIsr(Times times) : times_(times) {}

    // Of these brokers, each with its JVM's incarnation, those to be asked now: all of which
    // nothing is known, and `most` of the others, those first that were asked longest ago. What
    // another JVM had said is forgotten.
    std::vector<std::int32_t> due(const std::map<std::int32_t, std::string>& brokers,
                                  SteadyTime now, std::size_t most);
    // What it answered to request_for(broker), asked at `asked`; empty: nothing of use.
    void learn(std::int32_t broker, std::optional<std::int16_t> value, SteadyTime asked);
    std::optional<std::int16_t> find(std::int32_t broker, SteadyTime now) const;

  private:
    struct Entry {
        std::string incarnation;
        std::int16_t value = 0;
        std::optional<SteadyTime> read;
        SteadyTime quiet_until{};
        std::chrono::seconds silence{0};  // the last pause
    };

    Times times_;
    std::map<std::int32_t, Entry> brokers_;
};

kafka::DescribeConfigs request_for(std::int32_t broker);

}  // namespace ballast::coordinator
