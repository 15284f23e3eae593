#include "agent/logs/container_log.hpp"

#include <fmt/format.h>

#include <boost/asio/write.hpp>
#include <csignal>
#include <utility>

namespace ballast::agent {

ContainerLog::ContainerLog(boost::asio::any_io_executor executor, int fd, LogFormat format,
                           std::string node)
    : out_(std::move(executor)), format_(format), node_(std::move(node)) {
    std::signal(SIGPIPE, SIG_IGN);
    boost::system::error_code ignored;  // closed: there is nobody to tell
    out_.assign(fd, ignored);
}

std::string ContainerLog::line(const LogEntry& entry) const {
    return format_ == LogFormat::json ? to_json_line(entry, node_) : to_text(entry);
}

void ContainerLog::write(const LogEntry& entry) {
    if (!out_.is_open()) {
        return;
    }
    if (waiting_.size() >= kMaxWaiting) {
        ++dropped_;
        return;
    }
    if (const auto dropped = std::exchange(dropped_, 0); dropped > 0) {
        waiting_ += line({.time = entry.time,
                          .level = LogLevel::warn,
                          .logger = "ballast",
                          .message = fmt::format("{} entries are missing here because this output "
                                                 "was read too slowly; `ballast logs` shows them",
                                                 dropped)});
    }
    waiting_ += line(entry);
    send();
}

void ContainerLog::send() {
    if (!in_flight_.empty() || waiting_.empty()) {
        return;
    }
    in_flight_.swap(waiting_);
    boost::asio::async_write(out_, boost::asio::buffer(in_flight_),
                             [this](boost::system::error_code error, std::size_t /*sent*/) {
                                 if (error == boost::asio::error::operation_aborted) {
                                     return;
                                 }
                                 if (error) {
                                     out_.close(error);
                                     return;
                                 }
                                 in_flight_.clear();
                                 send();
                             });
}

}  // namespace ballast::agent
