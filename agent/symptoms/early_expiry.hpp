// Notices records whose timestamps had expired long before they were written. Pure.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/agent_api/symptoms.hpp"

namespace ballast::agent {

class EarlyExpiry {
  public:
    // Kafka logs both times when retention deletes a segment.
    void add_log_message(std::string_view message, SteadyTime now);
    void append_symptoms(std::vector<agent_api::Symptom>& found, SteadyTime now) const;

  private:
    struct Deletion {
        std::string partition;
        WallTime timestamp;
        SteadyTime seen;
        std::int64_t written = 0;  // in milliseconds since 1970
        bool is_proven = false;
    };
    std::map<std::string, Deletion> topics_;
};

}  // namespace ballast::agent
