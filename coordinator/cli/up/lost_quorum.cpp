#include "coordinator/cli/up/lost_quorum.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/platform/local/node_layout.hpp"

namespace ballast::cli {

std::optional<Error> find_lost_quorum(const ClusterFolder& folder,
                                      const document::Document& document,
                                      const std::vector<NodeIdentity>& nodes) {
    const auto coordinator = find_coordinator(folder);
    if (!coordinator) {
        return std::nullopt;
    }
    const auto health =
        ask_coordinator(*coordinator, {.target = "/v1/health"}, std::chrono::seconds{1})
            .value_or(Json::Value());
    for (const auto& finding : health["findings"]) {
        if (finding["code"] != "CONTROLLER_DISKS_LOST") {
            continue;
        }
        std::vector<std::string> logs;
        for (const auto& name : finding["nodes"]) {
            if (const auto node = std::ranges::find(nodes, name.asString(), &NodeIdentity::name);
                node != nodes.end()) {
                logs.push_back(metadata_log_of(folder, document, *node).string());
            }
        }
        return Error{
            ErrorKind::refused,
            fmt::format(
                "the KRaft quorum has served before, so no empty one was started, but the metadata "
                "is missing in {}. If a disk is not mounted there, run `ballast down`, mount it, "
                "and run `ballast up`. Only if the data is lost for good, run `ballast quorum "
                "recover --dry-run`; the agents keep running for that",
                join(logs, ", ")),
            finding["code"].asString()};
    }
    return std::nullopt;
}

}  // namespace ballast::cli
