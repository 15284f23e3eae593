// A producer's client that can be told from a cluster that does not answer.
//
// librdkafka 2.0.2 may go on asking a broker that is no leader any more, for ever: it takes the one
// that it writes to for a follower that consumers prefer. Whoever measures a cluster must not take
// that for the cluster's failure, nor a failure for that. So a client that waits long gets a
// witness: when a new client's record is acknowledged and the old one's still are not, the old
// client is to blame, and the witness takes its place.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <thread>

#include "common/base/clock.hpp"
#include "common/kafka/producer.hpp"

namespace ballast::judge {

// One thread uses it at a time, which gets the deliveries too.
class WitnessedClient {
  public:
    static constexpr std::chrono::seconds kPatience{10};  // until a witness is asked
    static constexpr std::chrono::seconds kGrace{5};  // for the old client, once it has answered
    // A witness that is answered so soon would have been answered before, too.
    static constexpr std::chrono::seconds kPrompt{2};

    // Errors: invalid.
    static Result<WitnessedClient> open(const kafka::ProducerOptions& options,
                                        std::int32_t partition,
                                        kafka::Producer::OnDelivery on_delivery);

    // As those of kafka::Producer.
    Result<void> send(std::string_view value, std::uint64_t tag);
    void poll(std::chrono::milliseconds wait);

    // `waiting`: how long its oldest record without an acknowledgement has been due. The client was
    // replaced where that gives a time: what it was given and did not deliver gets no answer any
    // more, and since then it alone was to blame; before, the cluster had answered nobody.
    std::optional<SteadyTime> replace_if_lost(SteadyTime now, std::chrono::microseconds waiting);

  private:
    struct Witness {
        kafka::Producer client;
        SteadyTime opened;
        // What became of its own record; empty: it is on its way; false: it is to be sent (again).
        std::shared_ptr<std::optional<bool>> acknowledged;
        std::optional<SteadyTime> answered;  // since when that is known
    };

    WitnessedClient(kafka::Producer client, kafka::ProducerOptions options, std::int32_t partition,
                    kafka::Producer::OnDelivery on_delivery);
    bool is_answered_to_others(SteadyTime now);
    void end(kafka::Producer client);

    kafka::Producer client_;
    kafka::ProducerOptions options_;
    std::int32_t partition_;
    kafka::Producer::OnDelivery on_delivery_;
    std::optional<Witness> witness_;
    std::jthread ending_;  // a client takes its time to end
};

}  // namespace ballast::judge
