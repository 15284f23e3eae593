// The consumer groups of a cluster.
#pragma once

#include <chrono>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/admin/groups/group.hpp"

namespace ballast {

// Used on one thread; its calls block. Errors of all: unreachable (no broker answered).
class GroupReader {
  public:
    // `limit` is that of each request to a broker; there are at most twelve rounds of them, and
    // seven more for each 1,000 groups.
    GroupReader(std::vector<BrokerAgent> agents, std::chrono::milliseconds limit)
        : brokers_(std::move(agents), limit) {}

    Result<std::vector<std::string>> names();
    // By name. Only those in one of these states; none: all.
    // It reads at most `most` groups whose names sort after `after`.
    Result<std::vector<Group>> list(const std::vector<std::string>& states,
                                    const std::optional<std::string>& after = {},
                                    std::size_t most = std::numeric_limits<std::size_t>::max());
    // list() then returns only committed offsets, without a lag.
    void skip_log_offsets() { reads_log_offsets_ = false; }
    // The `after` that continues the last list, if more groups remain.
    const std::optional<std::string>& next() const { return next_; }
    // Errors also: not_found; unreachable where its coordinator does not answer, or there is none.
    Result<Group> describe(const std::string& name);
    // As describe(), but a group that does not exist is returned with the state Dead. It has no
    // coordinator while the cluster has no offsets topic.
    Result<Group> locate(const std::string& name);
    // As locate(), but it makes Kafka create the offsets topic if necessary, and waits for the
    // group's coordinator.
    Result<Group> locate_for_commit(const std::string& name);

    // To change a group that was described.
    AskedBrokers& brokers() { return brokers_; }

    // What the last answer lacks since somebody did not answer, a sentence each.
    const std::vector<std::string>& gaps() const { return gaps_; }

  private:
    AskedBrokers brokers_;
    std::vector<std::string> gaps_;
    std::optional<std::string> next_;
    bool reads_log_offsets_ = true;

    Result<AskedBrokers::List> find_coordinators();
    // A broker must have answered before.
    Result<void> create_offsets_topic(const std::string& group);
    void add_gap(const char* what, const AskedBroker& broker, const Error& error);
};

}  // namespace ballast
