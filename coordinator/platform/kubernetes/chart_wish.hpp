// The chart's document is the wish: where the cluster runs by another one, an operation begins that
// applies it, once for each version of the chart's ConfigMap. What takes a person's word waits.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <optional>
#include <string>
#include <utility>

#include "common/base/clock.hpp"
#include "common/document/document.hpp"
#include "coordinator/platform/kubernetes/chart_consent.hpp"
#include "coordinator/platform/kubernetes/time_window.hpp"
#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {

class RequestThrottle {
  public:
    // Returns false if the same request was made a moment ago; otherwise records this one.
    bool allows(const std::string& subject, SteadyTime now);

  private:
    std::string asked_;
    SteadyTime asked_at_{};
};

class ChartWish {
  public:
    // Nothing begins outside of the window; none: it always may.
    explicit ChartWish(std::optional<TimeWindow> window) : window_(std::move(window)) {}

    // What a person should know of it; called again and again.
    boost::asio::awaitable<std::optional<Notice>> look(document::Document present,
                                                       document::Document wanted,
                                                       ChartOrigin origin,
                                                       const Platform::Coordinator& coordinator);

    // Whether the last look found the cluster otherwise than the chart has it.
    bool is_pending() const { return is_pending_; }

  private:
    std::optional<TimeWindow> window_;
    bool is_pending_ = false;
    RequestThrottle throttle_;
    std::optional<Notice> notice_;  // what came of it
};

// Where machines say the racks, the document's count for no pod. Where brokers meet is not for the
// chart to say, and their number no setting. Pure.
document::Document wish_for(const document::Document& present, document::Document wanted,
                            bool has_machine_racks);

// Whether the gate would ask for a code for this configuration that the values do not have.
// Downtime does not count, because more brokers may avoid it.
boost::asio::awaitable<bool> lacks_code(document::Document present, document::Document wanted,
                                        ChartOrigin origin,
                                        const Platform::Coordinator& coordinator);

// What is to be said while changes may not begin. A missing consent is asked for at once, so that
// the change does not fail when the window opens. Pure.
std::optional<Notice> wait_for(const std::optional<TimeWindow>& window,
                               const std::string& differences, WallTime now,
                               const ChartConsent* consent = nullptr);

// The newest change of the configuration, if the chart started it, it did not finish, and it leads
// to another revision than this one. Pure.
const Operation* withdrawn_change(const OperationBook& book, const std::string& revision);

// What is to be said of an operation for the wish, or of its refusal. Pure.
std::optional<Notice> judge_wish(const Result<Operation>& begun, const std::string& differences,
                                 WallTime now, const ChartConsent& consent);

}  // namespace ballast::coordinator
