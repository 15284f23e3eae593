// Who keeps the metadata: ZooKeeper servers, or brokers themselves (KRaft).
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/document/checks.hpp"
#include "common/document/document.hpp"
#include "common/document/migration.hpp"
#include "common/document/protocol_version.hpp"
#include "common/ports.hpp"

namespace ballast::document {
namespace {

constexpr const char* kController = "controller";
constexpr std::array<std::string_view, 2> kOfControllers{"listener.name.controller.",
                                                         "sasl.mechanism.controller.protocol"};

void check_controllers(const Kafka& kafka, Findings& out) {
    for (std::size_t i = 0; i < kafka.listeners.size(); ++i) {
        if (kafka.listeners[i].name == kController ||
            kafka.listeners[i].port == ports::kController) {
            out.add(fmt::format("kafka.listeners[{}]", i),
                    fmt::format("without ZooKeeper brokers have a listener '{}' of their own on {}",
                                kController, ports::kController),
                    "take another name and port");
        }
    }
    for (const auto& [key, value] : kafka.config) {
        if (std::ranges::any_of(kOfControllers,
                                [&](std::string_view own) { return key.starts_with(own); })) {
            out.add("kafka.config." + key, "Ballast sets this key: controllers meet by it",
                    "leave it out");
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
        out.add("controllers.replicas", fmt::format("{} controllers cannot be", count),
                "write 1, 3, 5, 7 or 9; or leave `controllers` out: brokers are controllers then");
    }
    if (const auto& phase = document.controllers.migration;
        !phase.empty() && (find_phase(phase) == nullptr || !is_migrating(document))) {
        out.add("controllers.migration", fmt::format("this cluster is in no phase '{}'", phase),
                "leave it out: `ballast migrate` writes it");
    }
    const auto& version = document.kafka.version;
    if (has_zookeeper(document)) {
        if (!knows_zookeeper(version)) {
            out.add("zookeeper.replicas", fmt::format("Kafka {} has no ZooKeeper", version),
                    "leave `zookeeper` out for a new cluster; one that runs with ZooKeeper stays "
                    "on Kafka 3.9");
        }
        return;
    }
    // Earlier ones lack quorums whose members can change, and much else.
    if (const auto minor = minor_version(version); minor == "3.7" || minor == "3.8") {
        out.add("zookeeper.replicas", fmt::format("Kafka {} needs ZooKeeper here", version),
                "write 1, 3, 5, 7 or 9; or Kafka 3.9 or later");
    }
    check_controllers(document.kafka, out);
    if (document.security.zookeeper_tls) {
        out.add("tls.zookeeper", "there is no ZooKeeper", "leave it out");
    }
}

}  // namespace ballast::document
