// Who keeps the metadata: ZooKeeper servers, or brokers themselves (KRaft).
#include <fmt/format.h>

#include "common/cluster/ports.hpp"
#include "common/document/checks.hpp"
#include "common/document/document.hpp"
#include "common/document/listener_pairs.hpp"
#include "common/document/migration.hpp"
#include "common/document/protocol_version.hpp"

namespace ballast::document {
namespace {

constexpr const char* kController = "controller";

void check_controllers(const Kafka& kafka, Findings& out) {
    for (std::size_t i = 0; i < kafka.listeners.size(); ++i) {
        if (kafka.listeners[i].name == kController ||
            kafka.listeners[i].port == ports::kController) {
            out.add(fmt::format("kafka.listeners[{}]", i),
                    fmt::format("in KRaft mode, the name '{}' and port {} are reserved for the "
                                "controller listener",
                                kController, ports::kController),
                    "use another name and port");
        }
    }
    for (const auto& [key, value] : kafka.config) {
        if (is_own_controller_key(key, kController) ||
            key == "sasl.mechanism.controller.protocol") {
            out.add("kafka.config." + key,
                    "Ballast sets this key: it configures the controller listener", "remove it");
        }
    }
}

}  // namespace

bool has_zookeeper(const Document& document) {
    return document.zookeeper.replicas > 0;
}

bool is_migrating(const Document& document) {
    return has_zookeeper(document) && document.controllers.replicas > 0;
}

bool is_combined(const Document& document) {
    return !has_zookeeper(document) && document.controllers.replicas == 0;
}

bool is_splitting(const Document& document) {
    return !document.controllers.split.empty();
}

bool brokers_vote(const Document& document) {
    return is_combined(document) || document.controllers.split == kSplitVoting;
}

bool knows_zookeeper(std::string_view kafka_version) {
    return kafka_version.starts_with("3.");
}

Document new_document(const std::string& kafka_version) {
    Document document;
    document.kafka.version = kafka_version;
    if (!knows_zookeeper(kafka_version)) {
        document.zookeeper.replicas = 0;
    }
    return document;
}

void check_quorum(const Document& document, Findings& out) {
    if (const int count = document.controllers.replicas;
        count < 0 || count > 9 || (count != 0 && count % 2 == 0)) {
        out.add("controllers.replicas",
                fmt::format("a KRaft quorum cannot have {} controllers", count),
                "use 1, 3, 5, 7 or 9, or remove `controllers` for combined mode");
    }
    if (const auto& phase = document.controllers.migration;
        !phase.empty() && (find_phase(phase) == nullptr || !is_migrating(document))) {
        out.add("controllers.migration",
                fmt::format("this cluster is not in the migration phase '{}'", phase),
                "remove it; `ballast migrate` sets it");
    }
    if (const auto& phase = document.controllers.split;
        !phase.empty() && phase != kSplitVoting && phase != kSplitRestarting) {
        out.add("controllers.split", fmt::format("there is no phase '{}'", phase),
                "remove it; `ballast scale controllers N` sets it");
    }
    const auto& version = document.kafka.version;
    if (has_zookeeper(document)) {
        if (!knows_zookeeper(version)) {
            out.add("zookeeper.replicas",
                    fmt::format("Kafka {} does not support ZooKeeper", version),
                    "remove `zookeeper` for a new cluster; an existing cluster must stay on Kafka "
                    "3.9 until `ballast migrate kraft` has moved it to KRaft");
        }
        return;
    }
    // Earlier ones lack quorums whose members can change, and much else.
    if (const auto minor = minor_version(version); minor == "3.7" || minor == "3.8") {
        out.add("zookeeper.replicas",
                fmt::format("Ballast runs Kafka {} only with ZooKeeper", version),
                "use 1, 3, 5, 7 or 9, or use Kafka 3.9 or later for KRaft mode");
    }
    check_controllers(document.kafka, out);
    if (document.security.zookeeper_tls) {
        out.add("tls.zookeeper", "this cluster runs in KRaft mode and has no ZooKeeper",
                "remove it");
    }
}

}  // namespace ballast::document
