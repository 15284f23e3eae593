#include "coordinator/operations/restarts/node_version.hpp"

#include <fmt/format.h>

#include "common/document/protocol_version.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {

Result<void> confirm_kafka_version(Operation& operation, const OperationNode& node,
                                   const Situation& now) {
    const auto wanted = document::minor_version(operation.work.options.kafka_version);
    if (wanted.empty()) {
        return {};
    }
    const auto& runs = find_node(now.view, node.name)->version;
    if (runs == wanted) {
        operation.tell(now.wall, fmt::format("{} runs Kafka {}", node.name, runs));
    } else if (runs.empty() && node.role == Role::controller) {
        operation.tell(now.wall,
                       fmt::format("the Kafka version of {} cannot be read, so it is not confirmed",
                                   node.name));
    } else {
        return fail(
            ErrorKind::refused,
            fmt::format("{} was restarted, but runs {} instead of Kafka {}; make the restart "
                        "command switch the version, and run `ballast upgrade` again",
                        node.name, runs.empty() ? "an unknown version" : "Kafka " + runs, wanted));
    }
    return {};
}

}  // namespace ballast::coordinator
