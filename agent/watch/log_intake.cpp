#include "agent/watch/log_intake.hpp"

#include <fmt/format.h>
#include <unistd.h>

namespace ballast::agent {

namespace {
// An entry may have more lines; after so long without one it has not.
constexpr std::chrono::milliseconds kSilence{200};
}  // namespace

LogIntake::LogIntake(boost::asio::any_io_executor executor, const Clock& clock, LogStore& store,
                     AclObserver& acls, std::function<void(const LogEntry&)> on_entry)
    : clock_(clock),
      store_(store),
      acls_(acls),
      on_entry_(std::move(on_entry)),
      silence_(std::move(executor)) {}

void LogIntake::take(const LogEntry& entry) {
    if (acls_.consumes(entry)) {
        return;
    }
    if (is_refusal_of_revoked_user(entry)) {
        if (const auto summary = refusals_.shorten(entry, clock_.steady())) {
            take(*summary);
        }
        return;
    }
    store_.append(entry);
    if (container_log_) {
        container_log_->write(entry);
    }
    on_entry_(entry);
}

void LogIntake::copy_to_container_log() {
    const auto& options = store_.options();
    container_log_.emplace(silence_.get_executor(), ::dup(STDOUT_FILENO), options.format,
                           options.node);
}

void LogIntake::add(const init::Log& log) {
    auto& parser = log.stream == 2 ? err_ : out_;
    for (const auto& entry : parser.feed(log.bytes, clock_.wall())) {
        take(entry);
    }
    flush_after_silence();
}

void LogIntake::add_dropped(std::uint64_t lines) {
    acls_.on_dropped_lines();
    take({.time = clock_.wall(),
          .level = LogLevel::warn,
          .logger = "ballast",
          .message =
              fmt::format("{} lines were dropped because the agent was down or too slow", lines)});
}

void LogIntake::set_format(LogFormat format) {
    store_.set_format(format);
    if (container_log_) {
        container_log_->set_format(format);
    }
}

void LogIntake::finish() {
    silence_.cancel();
    for (auto* parser : {&out_, &err_}) {
        for (const auto& entry : parser->finish(clock_.wall())) {
            take(entry);
        }
    }
}

void LogIntake::flush_after_silence() {
    silence_.expires_after(kSilence);
    silence_.async_wait([this](boost::system::error_code error) {
        if (error) {
            return;
        }
        for (auto* parser : {&out_, &err_}) {
            if (const auto entry = parser->flush()) {
                take(*entry);
            }
        }
    });
}

}  // namespace ballast::agent
