#include "coordinator/platform/kubernetes/image_guard.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "common/document/migration.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

bool depends_on_zookeeper(const document::Document& present) {
    return has_zookeeper(present) && present.controllers.migration != document::kFinalized.name;
}

std::string image_of(const Json::Value& pod_spec, Role role) {
    for (const auto& container : pod_spec["containers"]) {
        if (container["name"].asString() == to_string(role)) {
            return container["image"].asString();
        }
    }
    return {};
}

}  // namespace

std::string oldest_kafka_for(const document::Document& present,
                             std::span<const kafka::FeatureLevel> levels) {
    constexpr const char* kFirstWithKraft = "3.9";
    auto newest = document::minor_version(present.kafka.version);
    if (has_zookeeper(present)) {
        return is_migrating(present) ? kFirstWithKraft : document::protocol_version(present);
    }
    if (levels.empty()) {
        return {};
    }
    std::string minor = kFirstWithKraft;
    for (int next = 0; document::is_older_minor(minor, newest); ++next) {
        if (kafka::levels_above(levels, kafka::release_levels(minor)).empty()) {
            return minor;
        }
        minor = fmt::format("{}.{}", newest.front(), next);
    }
    return newest;
}

std::string why_version_cannot_run(const std::string& version, const document::Document& present,
                                   const std::string& oldest) {
    if (version.empty()) {
        return {};
    }
    if (!oldest.empty() && document::is_older_minor(version, oldest)) {
        return fmt::format("Kafka {} cannot read the cluster's data, which needs {} or later",
                           version, oldest);
    }
    return depends_on_zookeeper(present) && !document::knows_zookeeper(version)
               ? fmt::format("Kafka {} cannot use ZooKeeper, which has the cluster's metadata",
                             version)
               : std::string();
}

Json::Value image_patch(const PodObjects& objects, const SetId& id, const ClusterView& view,
                        const document::Document& present, const std::string& oldest) {
    const auto role = id.role;
    std::set<std::string> working;
    for (const auto* const node : nodes_of(view, role)) {
        const auto pod = objects.pods.find(node->name);
        if (pod != objects.pods.end() && is_fresh(view, node->heard) && node->ready &&
            !node->version.empty() &&
            why_version_cannot_run(node->version, present, oldest).empty()) {
            working.insert(image_of(pod->second["spec"], role));
        }
    }
    const auto set = objects.sets.find(id);
    if (working.empty() || set == objects.sets.end()) {
        return {};
    }
    const auto& spec = set->second["spec"]["template"]["spec"];
    const auto refused = image_of(spec, role);
    if (working.contains(refused)) {
        return {};
    }
    // A merge patch replaces whole lists, so it applies only to the version that was read.
    Json::Value patch;
    patch["metadata"]["resourceVersion"] = set->second["metadata"]["resourceVersion"];
    for (const auto* const kind : {"initContainers", "containers"}) {
        auto& containers = patch["spec"]["template"]["spec"][kind] = spec[kind];
        for (auto& container : containers) {
            if (container["image"] == refused) {
                container["image"] = *working.rbegin();
            }
        }
    }
    return patch;
}

}  // namespace ballast::coordinator
