#include "coordinator/platform/hosts/bundle_keys.hpp"

#include "common/cluster/file_name.hpp"
#include "common/document/migration.hpp"

namespace ballast {
namespace {

// Whether the bundle lacks the nodes that hold the metadata, or brings ZooKeeper back.
bool loses_metadata(const document::Document& current, const document::Document& bundle) {
    if (!has_zookeeper(current)) {
        return has_zookeeper(bundle) || is_combined(current) != is_combined(bundle);
    }
    const auto& phase = current.controllers.migration;
    if (!has_zookeeper(bundle)) {  // earlier releases recorded no phase
        return !is_migrating(current) || !(phase.empty() || phase == document::kFinalized.name);
    }
    return !is_migrating(bundle) &&
           (phase == document::kMoved.name || phase == document::kFinalized.name);
}

}  // namespace

document::Document with_startup_keys(document::Document current, const document::Document& bundle) {
    current.kafka.jvm.home = bundle.kafka.jvm.home;
    current.zookeeper.jvm.home = bundle.zookeeper.jvm.home;
    current.controllers.jvm.home = bundle.controllers.jvm.home;
    current.logging.format = bundle.logging.format;
    current.metrics = bundle.metrics;
    return current;
}

Result<document::Document> with_bundle_keys(const document::Document& current,
                                            const document::Document& bundle) {
    if (loses_metadata(current, bundle)) {
        return fail(ErrorKind::refused,
                    "nothing was changed: the bundle and the cluster disagree on which nodes hold "
                    "the metadata; create new bundles while the "
                    "coordinator is running");
    }
    auto merged = with_startup_keys(current, bundle);
    merged.kafka.racks = bundle.kafka.racks;
    merged.kafka.removed = bundle.kafka.removed;
    for (const auto role : {Role::kafka, Role::controller, Role::zookeeper}) {
        merged = with_replicas(std::move(merged), role, replicas_of(bundle, role));
    }
    if (const auto read = document::read_accepted(to_yaml(merged), file_name::kDocument); !read) {
        return fail(ErrorKind::refused,
                    "nothing was changed: the new node counts do not fit the current cluster "
                    "configuration; correct it with `ballast apply` first:\n" +
                        document::to_lines(read.error()));
    }
    return merged;
}

}  // namespace ballast
