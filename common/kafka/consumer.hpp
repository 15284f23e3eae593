// A consumer over librdkafka, as a member of a group or alone. It has threads of its own and its
// calls wait, so it is not for an event loop; one thread uses it at a time. Transactions of others
// that are still open do not hold it up.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/kafka/producer.hpp"

namespace ballast::kafka {

struct ConsumerOptions {
    std::string bootstrap;
    std::string group;     // to subscribe() with; nothing is committed, so it goes when it is empty
    std::string instance;  // group.instance.id of a static member; empty: a plain one
    ClientSettings settings = {};
};

struct Fetched {
    std::int32_t partition = -1;
    std::int64_t offset = -1;
    std::optional<std::string> value;  // none: `offset` is the end of the partition for now
    std::uint64_t bytes = 0;           // of key and value
};

class Consumer {
  public:
    // Errors: invalid.
    static Result<Consumer> open(const ConsumerOptions& options);
    // Leaves the group, unless it is a static member.
    ~Consumer();
    Consumer(Consumer&&) noexcept;
    Consumer& operator=(Consumer&&) noexcept;

    // Joins the group. Each partition is read from its end at the first assignment, and from where
    // this member was at later ones.
    Result<void> subscribe(const std::string& topic);
    // Without a group: these partitions from these offsets, or from the first that is still there.
    Result<void> assign(const std::string& topic, const std::map<std::int32_t, std::int64_t>& from);
    // The next record or end; none after `wait`, or when something went wrong that the client
    // itself puts right.
    std::optional<Fetched> poll(std::chrono::milliseconds wait);
    // How often the group has given this member its partitions.
    std::uint64_t assignments() const;

  private:
    struct Impl;
    explicit Consumer(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

}  // namespace ballast::kafka
