// Events from a node's files log/events.log.N .. events.log: with the agent dead or the node down.
#pragma once

#include "common/base/clock.hpp"
#include "coordinator/admin/support/log_source.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// In place of a node's name: what the coordinator did.
constexpr const char* kCoordinatorEvents = "coordinator";

// Never follows; takes since, level and tail of a query. A node without events has none. Errors of
// read(): invalid (the query), io.
class EventFileSource final : public LogSource {
  public:
    // The clock outlives it.
    EventFileSource(ClusterFolder folder, const Clock& clock)
        : folder_(std::move(folder)), clock_(clock) {}

    Result<void> read(const NodeIdentity& node, const LogQuery& query, const OnLine& on_line,
                      std::stop_token stop) override;

  private:
    ClusterFolder folder_;
    const Clock& clock_;
};

}  // namespace ballast
