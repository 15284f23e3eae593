// Turns the counts of a broker's writes into the busiest topics and their rates. Pure.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "common/agent_api/client_errors.hpp"

namespace ballast::agent {

class WriteRates {
  public:
    // `topics` has the counts of all topics. It sets `topics` and `is_complete` of the traffic.
    void add(std::vector<agent_api::TopicWrites> topics, SteadyTime now,
             agent_api::ClientTraffic& traffic);

  private:
    struct Sample {
        SteadyTime at;
        std::map<std::string, std::int64_t> requests = {};
    };
    std::deque<Sample> samples_;  // The oldest comes first.
};

}  // namespace ballast::agent
