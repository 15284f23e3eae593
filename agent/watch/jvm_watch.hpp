// The look into a running JVM every few seconds: what it says of its own work.
#pragma once

#include <sys/types.h>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <memory>

#include "agent/health/jvm_figures.hpp"
#include "agent/node/node.hpp"
#include "agent/symptoms/jvm_readings.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent {

// The errors of a new JVM count from zero. Those of an adopted one may be weeks old.
enum class JvmAge : bool { is_new, is_adopted };

// Event loop only. It asks on `thread`, one look at a time, each within its limit: a JVM that hangs
// holds up nobody, and its figures are not known then.
class JvmWatch {
  public:
    struct Parts {
        boost::asio::any_io_executor loop;
        boost::asio::thread_pool& thread;
        const Clock& clock;
        const Node& node;
        std::function<void(JvmReadings)> on_readings;
    };

    explicit JvmWatch(Parts parts);
    ~JvmWatch();
    JvmWatch(const JvmWatch&) = delete;
    JvmWatch& operator=(const JvmWatch&) = delete;

    void start(pid_t jvm, JvmAge age);
    // For so long from now on, it reads the clients' counters of a serving broker each second.
    void read_clients_often(std::chrono::seconds time);
    void stop();

    const JvmFigures& figures() const;

  private:
    struct State;
    std::shared_ptr<State> state_;
};

}  // namespace ballast::agent
