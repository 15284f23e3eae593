// What init passes on of the JVM's output becomes entries in the node's log.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <optional>

#include "agent/acls/acl_observer.hpp"
#include "agent/logs/container_log.hpp"
#include "agent/logs/log_parser.hpp"
#include "agent/logs/log_store.hpp"
#include "agent/logs/refusal_limit.hpp"
#include "common/base/clock.hpp"
#include "common/init_protocol/protocol.hpp"

namespace ballast::agent {

// Event loop only.
class LogIntake {
  public:
    // `on_entry` is called after the entry was stored.
    LogIntake(boost::asio::any_io_executor executor, const Clock& clock, LogStore& store,
              AclObserver& acls, std::function<void(const LogEntry&)> on_entry);

    // From now on entries also go to standard output, which is a container's log.
    void copy_to_container_log();
    void set_format(LogFormat format);

    void add(const init::Log& log);
    // Init had no more room: so many lines are missing here.
    void add_dropped(std::uint64_t lines);
    // The JVM has ended: what is open is complete.
    void finish();

  private:
    const Clock& clock_;
    LogStore& store_;
    AclObserver& acls_;
    std::function<void(const LogEntry&)> on_entry_;
    LogParser out_{"stdout"};
    LogParser err_{"stderr"};
    std::optional<ContainerLog> container_log_;
    boost::asio::steady_timer silence_;
    RefusalLimit refusals_;

    void take(const LogEntry& entry);
    void flush_after_silence();
};

}  // namespace ballast::agent
