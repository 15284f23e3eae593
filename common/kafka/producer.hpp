// A producer as careful clients have it: idempotent, acks=all (librdkafka underneath). It has
// threads of its own and its calls wait, so it is not for an event loop; one thread uses it at a
// time.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast::kafka {

constexpr std::int32_t kAnyPartition = -1;

struct Delivery {
    std::uint64_t tag = 0;     // as given to send()
    std::int64_t offset = -1;  // where the record is; -1 when it failed
    std::string error;         // Kafka's name of the error; empty: all in-sync replicas have it
};

// Further ones of librdkafka, by name: how to log in, say.
using ClientSettings = std::map<std::string, std::string>;

struct ProducerOptions {
    std::string bootstrap;
    std::string topic;
    std::chrono::milliseconds record_limit{30'000};  // a record that takes longer has failed
    ClientSettings settings = {};
};

class Producer {
  public:
    using OnDelivery = std::function<void(const Delivery&)>;

    // Connects in the background: a broker that does not answer shows as records that fail.
    // Errors: invalid.
    static Result<Producer> open(const ProducerOptions& options, OnDelivery on_delivery);
    // Gives up what was not delivered, without a report.
    ~Producer();
    Producer(Producer&&) noexcept;
    Producer& operator=(Producer&&) noexcept;

    // Hands a record over; never waits. Errors: refused (the queue is full, no such partition).
    Result<void> send(std::int32_t partition, std::string_view value, std::uint64_t tag);
    // Reports what was delivered or failed; waits at most so long for the first of them.
    void poll(std::chrono::milliseconds wait);
    // Waits until every record was reported; false when they were not in time.
    bool flush(std::chrono::milliseconds limit);

  private:
    struct Impl;
    explicit Producer(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

}  // namespace ballast::kafka
