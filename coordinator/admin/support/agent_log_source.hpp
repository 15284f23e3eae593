// Logs and events from the nodes' agents over HTTPS.
#pragma once

#include <chrono>
#include <memory>

#include "common/agent_api/agent.hpp"
#include "common/base/result.hpp"
#include "coordinator/admin/support/log_source.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// A followed log may be silent, but then the agent sends an empty line every 15 seconds.
constexpr std::chrono::seconds kLogIdleLimit{60};

std::string log_target(const std::string& path, const LogQuery& query);

struct LogRequest {
    http::Endpoint endpoint;
    tls::Context context;
    http::ClientRequest request;
    bool is_to_agent = false;  // then a short request first checks that the agent responds
};

// Streams the response line by line. It blocks and fails as LogSource::read() does.
Result<void> read_log_stream(LogRequest request, const LogSource::OnLine& on_line,
                             const std::stop_token& stop);

// Holds each response in memory, so a query needs `tail` or a recent `since`. It cannot follow.
std::unique_ptr<LogSource> make_buffered_log_source(agent_api::Agents agents, std::string path);

// `path`: what is asked for, "/v1/logs" or "/v1/events". Errors: not_found (the cluster has no
// certificates yet), invalid, io.
Result<std::unique_ptr<LogSource>> make_agent_log_source(const ClusterFolder& folder,
                                                         std::string path);

}  // namespace ballast
