// Standard output as a container's log: people and collectors look there first.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <cstddef>
#include <cstdint>
#include <string>

#include "agent/logs/log_entry.hpp"
#include "agent/logs/log_store.hpp"

namespace ballast::agent {

// Event loop only, whose run it outlives. Never blocks: who reads too slowly misses entries, and is
// told how many.
class ContainerLog {
  public:
    static constexpr std::size_t kMaxWaiting = std::size_t{1} << 20U;

    // Takes the descriptor over. Ignores SIGPIPE: a log that nobody reads any more is no reason to
    // end.
    ContainerLog(boost::asio::any_io_executor executor, int fd, LogFormat format, std::string node);

    void write(const LogEntry& entry);
    void set_format(LogFormat format) { format_ = format; }

  private:
    boost::asio::posix::stream_descriptor out_;
    LogFormat format_;
    std::string node_;
    std::string waiting_;
    std::string in_flight_;
    std::uint64_t dropped_ = 0;

    std::string line(const LogEntry& entry) const;
    void send();
};

}  // namespace ballast::agent
