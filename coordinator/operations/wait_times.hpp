// Splits an operation's time by what it waited for. Pure.
#pragma once

#include <map>
#include <string>

#include "common/base/clock.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// The time between two steps goes to the last wait of the earlier one, with three exceptions:
//   REQUESTS    the time in which agents and Kafka carried out orders
//   NOTICING    half of the interval in which a wait ended, because its end is not known exactly
//   NEXT_STEP   the time before the first step, and after one that waited for nothing
class WaitTimes {
  public:
    WaitTimes() = default;
    explicit WaitTimes(SteadyTime began) : since_(began) {}

    void note_step(const Step& step, SteadyTime now);
    // Call it when the orders of the last step have been carried out.
    void note_answers(SteadyTime now);
    // The longest comes first: "STARTING 12.40 s, STOPPING 3.15 s".
    std::string summary() const;

  private:
    std::map<std::string, SteadyTime::duration> times_;
    std::string reason_ = "NEXT_STEP";
    SteadyTime since_;
};

// Such an order repeats for as long as an operation or a trial of settings runs.
bool is_routine(const Order& order);

}  // namespace ballast::coordinator
