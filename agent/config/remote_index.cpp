#include "agent/config/remote_index.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "agent/config/internal_topics.hpp"
#include "common/base/text.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/config_review.hpp"
#include "common/document/listeners.hpp"

namespace ballast::agent {
namespace {

bool has_own_index_connection(const document::Kafka& kafka) {
    const auto prefix = remote_index_prefix(kafka);
    return std::ranges::any_of(kafka.config, [&](const auto& setting) {
        const std::string_view key = setting.first;
        return key.starts_with(prefix) &&
               (key.contains(".sasl.") || key.contains(".ssl.") ||
                key.contains(".config.providers") || key.ends_with(".security.protocol") ||
                key.ends_with(".bootstrap.servers"));
    });
}

bool names_open_listener(const document::Kafka& kafka) {
    const auto name = to_lower(configured(kafka, document::kRemoteLogListenerKey, ""));
    auto listeners = further_listeners(kafka);
    listeners.push_back(clients_listener(kafka));
    return std::ranges::any_of(listeners, [&](const document::Listener& listener) {
        return listener.name == name && !listener.tls && listener.authentication.empty();
    });
}

}  // namespace

bool index_logs_in_as_broker(const document::Document& document) {
    constexpr const char* kOwnManager =
        "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager";
    const auto& kafka = document.kafka;
    // Ballast cannot see what a config provider makes of the name.
    return has_tiered_storage(kafka) &&
           configured(kafka, "remote.log.metadata.manager.class.name", kOwnManager) ==
               kOwnManager &&
           !configured(kafka, document::kRemoteLogListenerKey, "").contains("${") &&
           !has_own_index_connection(kafka) && !names_open_listener(kafka);
}

void add_remote_index_login(const document::Document& document, const NodePaths& paths,
                            ReplicationSecurity replication, Properties& out) {
    if (!index_logs_in_as_broker(document)) {
        return;
    }
    const auto listener = brokers_listeners(document.security).front();
    const auto client = remote_index_prefix(document.kafka) + "common.client.";
    out[document::kRemoteLogListenerKey] = listener.name;
    if (replication == ReplicationSecurity::sasl) {
        // Kafka 3.9 logs the manager's settings unmasked. The broker has no provider of this name,
        // so only the manager's clients read the password, and they mask it.
        out[client + "config.providers"] = "index";
        out[client + "config.providers.index.class"] =
            "org.apache.kafka.common.config.provider.DirectoryConfigProvider";
        out[client + "sasl.mechanism"] = "PLAIN";
        out[client + "sasl.jaas.config"] =
            fmt::format("${{index:{}:replication.jaas}}", paths.secrets.string());
    }
    if (listener.tls) {
        out[client + "ssl.truststore.type"] = "PEM";
        out[client + "ssl.truststore.location"] = paths.secrets / kOwnStore.authority;
        // A CA rotation restarts no broker, and one failed handshake ends the manager's consumer.
        out[client + "ssl.engine.factory.class"] = "ballast.ReloadingSslEngineFactory";
    }
}

}  // namespace ballast::agent
