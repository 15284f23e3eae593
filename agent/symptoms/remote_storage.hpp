// What the gauges do not tell about one JVM's tiered storage. Pure.
#pragma once

#include <deque>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "agent/recovery/start_facts.hpp"
#include "common/agent_api/symptoms.hpp"

namespace ballast::agent {

class RemoteStorageHistory {
  public:
    void add_log_message(std::string_view message, SteadyTime now);
    void add_error(std::string_view logger, std::string_view message);

    // Appends the failures that Kafka only logs.
    void append_failures(std::vector<agent_api::Symptom>& found, std::string_view node,
                         SteadyTime now) const;

    // A started broker is in sync before it has read the index of its remote segments, and until
    // then it fails reads of them. Kafka has no gauge or request for that, only INFO lines.
    // It exits if it cannot connect to the index for two minutes. Of a JVM that an earlier agent
    // started, nothing is known.
    std::optional<agent_api::Symptom> loading(SteadyTime now) const;

    // Adds to the symptom about uploads when a disk will be full. The long forecast of the
    // coordinator would be late, because the disks did not grow before.
    void explain(std::vector<agent_api::Symptom>& found, std::span<const DirFacts> disks,
                 SteadyTime now);

  private:
    struct FreeSpace {
        SteadyTime at;
        std::vector<std::int64_t> bytes;  // for each disk
    };
    std::optional<SteadyTime> configured_;
    std::optional<SteadyTime> notified_;  // of its first tiered partition
    bool has_connected_ = false;
    bool has_loaded_ = false;
    bool has_index_stopped_ = false;
    std::set<std::string, std::less<>> unloaded_;  // the tiered partitions, until they are loaded
    std::optional<SteadyTime> retrying_since_;     // Uploads have failed since then,
    SteadyTime retried_{};                         // and last then.
    std::deque<FreeSpace> free_;                   // oldest first

    std::optional<std::chrono::seconds> time_left() const;
};

}  // namespace ballast::agent
