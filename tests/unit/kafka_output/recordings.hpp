// What real brokers wrote when record/run provoked them.
#pragma once

#include <deque>
#include <filesystem>
#include <string>
#include <vector>

#include "tests/unit/recovery/recorded.hpp"

namespace ballast::test {

using Setups = std::vector<std::string>;

// These are the oldest and the newest supported version on each quorum.
inline const Setups kEverySetup{"3.7.2-zookeeper", "3.9.2-zookeeper", "3.9.2-kraft", "4.4.0-kraft"};
inline const Setups kWithZooKeeper{"3.7.2-zookeeper", "3.9.2-zookeeper"};
inline const Setups kWithKRaft{"3.9.2-kraft", "4.4.0-kraft"};
inline const Setups kKafkaThree{"3.7.2-zookeeper", "3.9.2-zookeeper", "3.9.2-kraft"};
inline const Setups kKafkaFour{"4.4.0-kraft"};

inline std::string recording_path(const std::string& setup, const std::string& file) {
    return std::filesystem::path(KAFKA_OUTPUT) / setup / file;
}

struct Recording {
    std::string state;  // "running", "exit 1", or "exit 1 served"
    std::deque<agent::LogEntry> entries;
};

inline Recording recording(const std::string& setup, const std::string& scene) {
    Recording found{.state = "missing", .entries = recorded(recording_path(setup, scene + ".log"))};
    if (!found.entries.empty()) {
        found.state = found.entries.front().message;
        found.entries.pop_front();
    }
    return found;
}

}  // namespace ballast::test
