// Where a node's log, or its events, are read from: its agent, or its files.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast {

// Each log stream holds one of the coordinator's connections, and most must stay free for others.
constexpr int kMostLogStreams = 12;
constexpr int kMostLogTail = 100'000;  // the agent's limit

struct LogQuery {
    std::string since;  // a duration or RFC 3339; empty: from the start
    std::string grep;
    std::string level;
    std::optional<int> tail;
    bool follow = false;
};

class LogSource {
  public:
    // One line of NDJSON; false: no more are wanted.
    using OnLine = std::function<bool(std::string_view)>;

    virtual ~LogSource() = default;
    // Blocks until the log ends, `on_line` wants no more or `stop` is requested. Safe to call from
    // several threads at once. Errors: unreachable or timed_out (nothing is known about the log),
    // invalid (the query), not_found, refused, io.
    virtual Result<void> read(const NodeIdentity& node, const LogQuery& query,
                              const OnLine& on_line, std::stop_token stop) = 0;
};

// Bytes as they come to lines; used by sources.
class LineSplitter {
  public:
    // False once `on_line` wants no more. A line above 4 MiB is given up, as empty.
    bool feed(std::string_view bytes, const LogSource::OnLine& on_line);

  private:
    std::string partial_;
};

// Waits between two reads. Returns false if a stop was requested.
bool pause_for(std::chrono::milliseconds time, const std::stop_token& stop);

}  // namespace ballast
