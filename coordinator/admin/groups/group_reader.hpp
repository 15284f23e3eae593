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
#include "coordinator/admin/groups/read_failure.hpp"

namespace ballast {

// The gaps about a failed group coordinator end with this.
inline constexpr std::string_view kSeeHealth = "; run `ballast health`";

// Used on one thread; its calls block. Errors of all: unreachable (no broker answered).
class GroupReader {
  public:
    // `limit` is that of each request to a broker; there are at most fourteen rounds of them, and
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
    // A group then has all partitions of its topics, also those without a member and an offset.
    void list_whole_topics() { lists_whole_topics_ = true; }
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
    // The errors with which Kafka has answered the requests of the last list.
    const std::vector<ReadFailure>& failures() const { return failures_; }
    // As find_failed_group_partitions(), with the current leaders.
    Result<std::vector<ReadFailure>> failed_partitions();

  private:
    AskedBrokers brokers_;
    std::vector<std::string> gaps_;
    std::vector<ReadFailure> failures_;
    kafka::Topic offsets_;  // __consumer_offsets, as it was read last
    std::optional<std::string> next_;
    bool reads_log_offsets_ = true;
    bool lists_whole_topics_ = false;

    Result<AskedBrokers::List> find_coordinators();
    // A broker must have answered before.
    Result<void> create_offsets_topic(const std::string& group);
    void add_gap(const char* what, const AskedBroker& broker, const Error& error);
    void note_failed_partitions();
    void note_refusal(const char* request, const AskedBroker& broker, const Error& error);
    void note_group_errors(const AskedBroker& broker, const kafka::DescribedGroup& group,
                           const kafka::GroupOffsets& offsets);
    bool leads_partition_of(const AskedBroker& broker, const std::string& group) const;
};

}  // namespace ballast
