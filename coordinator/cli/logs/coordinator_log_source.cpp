#include "coordinator/cli/logs/coordinator_log_source.hpp"

#include <fmt/format.h>

#include "common/http/server.hpp"
#include "coordinator/admin/support/agent_log_source.hpp"
#include "coordinator/admin/support/event_file_source.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"

namespace ballast::cli {

Result<void> CoordinatorLogSource::read_through_coordinator(const std::string& target,
                                                            const OnLine& on_line,
                                                            const std::stop_token& stop) const {
    // This also checks who listens on the port before the token is sent.
    TRY_VOID(check_coordinator_responds(coordinator_));
    return read_log_stream(
        {.endpoint = coordinator_->endpoint,
         .context = coordinator_->context,
         .request = {.target = target,
                     .headers = {{"Authorization", "Bearer " + coordinator_->token}}}},
        on_line, stop);
}

// Only a failure of the agent leaves the coordinator able to answer the next request.
bool CoordinatorLogSource::may_read_directly(const Error& error) const {
    const bool is_refusal = error.kind == ErrorKind::refused || error.kind == ErrorKind::invalid ||
                            error.code == http::kBusy;
    return coordinator_absence(folder_) ||
           (!is_refusal && check_coordinator_responds(coordinator_));
}

Result<void> CoordinatorLogSource::read(const NodeIdentity& node, const LogQuery& query,
                                        const OnLine& on_line, std::stop_token stop) {
    bool has_begun = false;
    const OnLine pass_on = [&](std::string_view line) {
        has_begun = true;
        return on_line(line);
    };
    Result<void> result = fail(ErrorKind::refused, "too many logs are being read at once");
    bool was_asked = true;
    if (node.name == kCoordinatorEvents) {
        LogQuery once = query;
        once.follow = false;
        result =
            read_through_coordinator(log_target("/v1/coordinator/events", once), pass_on, stop);
    } else {
        // A large cluster must not flood the coordinator with connections that it would refuse.
        was_asked = ++streams_ <= kMostLogStreams;
        if (was_asked) {
            result = read_through_coordinator(
                log_target(fmt::format("/v1/nodes/{}/{}", node.name, subject_), query), pass_on,
                stop);
        }
        --streams_;
    }
    // After the first line, only the caller knows where to resume.
    if (result || has_begun || direct_ == nullptr ||
        (was_asked && !may_read_directly(result.error()))) {
        return result;
    }
    return direct_->read(node, query, on_line, std::move(stop));
}

}  // namespace ballast::cli
