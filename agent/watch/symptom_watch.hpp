// Gathers the symptoms of a node from the sources in agent/symptoms, once a second.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "agent/node/node.hpp"
#include "agent/symptoms/jvm_readings.hpp"
#include "agent/watch/running_watch.hpp"
#include "common/cluster/node_folder.hpp"

namespace ballast::agent {

// Event loop only. What its parts refer to outlives the loop's work.
class SymptomWatch {
  public:
    struct Parts {
        boost::asio::any_io_executor loop;
        boost::asio::thread_pool& reader;  // It reads no data directory.
        const Clock& clock;
        NodeFolder folders;
        const Node& node;
        const RunningFacts& facts;
    };

    explicit SymptomWatch(Parts parts);
    ~SymptomWatch();
    SymptomWatch(const SymptomWatch&) = delete;
    SymptomWatch& operator=(const SymptomWatch&) = delete;

    void start(WallTime jvm_started);
    void stop();
    void on_entry(const LogEntry& entry);
    void on_readings(JvmReadings readings);

    // Adds the symptoms, and removes the warnings whose symptoms have ended since they were taken.
    void describe(NodeReport& report) const;
    // The symptoms that `status` and the events show: one of each code, and only the node's own.
    void append_warnings(std::vector<Finding>& findings);

  private:
    struct State;
    std::shared_ptr<State> state_;
};

}  // namespace ballast::agent
