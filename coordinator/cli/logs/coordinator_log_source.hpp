// Logs and events, read through the coordinator.
#pragma once

#include <atomic>
#include <string>
#include <utility>

#include "coordinator/admin/support/log_source.hpp"
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {

// Reads from `direct` instead if the coordinator is absent or cannot reach the agent, and for the
// nodes of a large cluster that exceed its limit of streams. The node kCoordinatorEvents stands for
// the coordinator's own events, which are not followed.
class CoordinatorLogSource final : public LogSource {
  public:
    // `subject` is "logs" or "events". `direct` may be null; otherwise it outlives this source.
    CoordinatorLogSource(const ClusterFolder& folder, std::string subject, LogSource* direct)
        : coordinator_(find_coordinator(folder)),
          folder_(folder),
          subject_(std::move(subject)),
          direct_(direct) {}

    Result<void> read(const NodeIdentity& node, const LogQuery& query, const OnLine& on_line,
                      std::stop_token stop) override;

  private:
    Result<Coordinator> coordinator_;
    ClusterFolder folder_;
    std::string subject_;
    LogSource* direct_;
    std::atomic<int> streams_ = 0;

    bool may_read_directly(const Error& error) const;
    Result<void> read_through_coordinator(const std::string& target, const OnLine& on_line,
                                          const std::stop_token& stop) const;
};

}  // namespace ballast::cli
