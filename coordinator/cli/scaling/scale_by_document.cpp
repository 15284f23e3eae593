#include "coordinator/cli/scaling/scale_by_document.hpp"

#include <fmt/format.h>

#include "common/cluster/roles.hpp"
#include "common/document/members.hpp"

namespace ballast::cli {

std::optional<ScaleOptions> scale_meant(const Json::Value& diff, const document::Document& wanted) {
    constexpr ByRole<const char*> kSections{
        .kafka = "kafka", .zookeeper = "zookeeper", .controller = "controllers"};
    for (const auto role : kAllRoles) {
        if (diff["changes"].size() == 1 && diff["changes"][0]["what"].asString().starts_with(
                                               fmt::format("{}.replicas:", kSections[role]))) {
            return ScaleOptions{
                .role = kSections[role], .count = replicas_of(wanted, role), .throttle = "auto"};
        }
    }
    return std::nullopt;
}

Json::Value judged_as_scale(Json::Value diff, const ScaleOptions& options,
                            const Result<void>& may_begin) {
    const auto key = options.role + ".replicas:";
    Json::Value refused(Json::arrayValue);
    for (const auto& reason : diff["refused"]) {
        if (!reason.asString().starts_with(key)) {
            refused.append(reason);
        }
    }
    if (may_begin) {
        diff["changes"][0]["restarts"] = "none";
        diff["notes"].append(fmt::format(
            "this is the same as `ballast scale {} {}`{}", options.role, options.count,
            options.role == "zookeeper"
                ? ", which restarts brokers whose zookeeper.connect lists only one server"
                : ""));
        const auto what = diff["changes"][0]["what"].asString();
        if (options.role == "kafka" &&
            (options.count < 3 || what.starts_with(key + " 1 ") || what.starts_with(key + " 2 "))) {
            diff["notes"].append(
                "the default replication factor depends on the number of brokers; nodes that have "
                "the old default are restarted if that is safe");
        }
    } else {
        refused.append(fmt::format("{} {}", key, may_begin.error().message));
    }
    diff["refused"] = std::move(refused);
    return diff;
}

}  // namespace ballast::cli
