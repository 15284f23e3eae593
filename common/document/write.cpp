#include <fmt/format.h>
#include <json/value.h>

#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "common/document/document.hpp"
#include "common/document/listeners.hpp"
#include "common/document/pools.hpp"
#include "common/document/security_mode.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast::document {
namespace {

std::string list(const std::vector<std::string>& items) {
    std::string out = "[";
    for (const auto& item : items) {
        out += (out.size() == 1 ? "" : ", ") + yaml::quote(item);
    }
    return out + "]";
}

void write_map(std::string& out, const std::map<std::string, std::string>& map) {
    if (map.empty()) {
        out += "  config: {}\n";
        return;
    }
    out += "  config:\n";
    for (const auto& [key, value] : map) {
        out += fmt::format("    {}: {}\n", yaml::quote(key), yaml::quote(value));
    }
}

// Like `metrics:` only where they are set.
void write_listeners_and_plugins(std::string& out, const Kafka& kafka) {
    out += kafka.listeners.empty() ? "" : "  listeners:\n";
    for (const auto& listener : kafka.listeners) {
        out += fmt::format("    - {}\n", to_text(listener));
    }
    out += kafka.plugins.empty() ? "" : fmt::format("  plugins: {}\n", list(kafka.plugins));
}

void write_jvm(std::string& out, const Jvm& jvm, const std::optional<std::int64_t>& memory) {
    out += "  jvm:\n";
    if (jvm.heap) {
        out += fmt::format("    heap: {}\n", format_size(*jvm.heap));
    }
    out += fmt::format("    options: {}\n", list(jvm.options));
    if (!jvm.home.empty()) {
        out += fmt::format("    home: {}\n", yaml::quote(jvm.home));
    }
    if (memory) {
        out += fmt::format("  memory: {}\n", format_size(*memory));
    }
}

// In combined mode, the JVM settings are kept for the dedicated controllers that may follow.
void write_controllers(std::string& out, const Document& document) {
    const auto& controllers = document.controllers;
    const auto& jvm = controllers.jvm;
    const bool has_settings =
        jvm.heap || !jvm.options.empty() || !jvm.home.empty() || controllers.memory;
    if (controllers.replicas != 0 || (has_settings && is_combined(document))) {
        out += fmt::format("controllers:\n  replicas: {}\n", controllers.replicas);
        if (!controllers.migration.empty()) {
            out += fmt::format("  migration: {}\n", controllers.migration);
        }
        if (!controllers.split.empty()) {
            out += fmt::format("  split: {}\n", controllers.split);
        }
        write_jvm(out, controllers.jvm, controllers.memory);
    }
}

// Only what is set: a document without it has the revision that it always had.
void write_metrics(std::string& out, const Metrics& metrics) {
    const auto line = [&](std::string_view indent, std::string_view key, const std::string& file) {
        out += file.empty() ? "" : fmt::format("{}{}: {}\n", indent, key, yaml::quote(file));
    };
    const bool rules = !metrics.kafka_rules.empty() || !metrics.server_rules.empty();
    out += rules || !metrics.web.empty() ? "metrics:\n" : "";
    out += rules ? "  rules:\n" : "";
    line("    ", "kafka", metrics.kafka_rules);
    line("    ", "zookeeper", metrics.server_rules);
    line("  ", "web", metrics.web);
}

// Likewise.
void write_authorization(std::string& out, const Authorization& authorization) {
    if (authorization.is_on) {
        out += fmt::format("authorization:\n  superUsers: {}\n  allowEveryoneIfNoAclFound: {}\n",
                           list(authorization.super_users), authorization.allow_everyone);
    }
}

void write_vault(std::string& out, const Vault& vault) {
    std::string lines;
    for (const auto& [key, value] : settings_of(vault)) {
        lines += value.empty() ? "" : fmt::format("    {}: {}\n", key, yaml::quote(value));
    }
    out += lines.empty() ? "" : "secrets:\n  vault:\n" + lines;
}

void write_security(std::string& out, const Security& security) {
    std::string_view section;
    for (const auto& [key, value] : settings_of(security)) {
        const auto dot = key.find('.');
        if (value.empty()) {
            continue;
        }
        if (section != key.substr(0, dot)) {
            section = key.substr(0, dot);
            out += fmt::format("{}:\n", section);
        }
        out += fmt::format("  {}: {}\n", key.substr(dot + 1),
                           key == kKdcKey ? list(security.kdcs) : yaml::quote(value));
    }
}

std::string mode_line(const char* key, SecurityMode mode) {
    return mode == SecurityMode::unset ? "" : fmt::format("{}: {}\n", key, to_string(mode));
}

void write_creation(std::string& out, const Document& document) {
    if (!has_current_defaults(document)) {
        return;
    }
    const auto& created = document.created;
    out += mode_line(kSecurityKey, document.mode);
    out += fmt::format("created:\n  defaults: {}\n", yaml::quote(created.defaults));
    out += created.clients_tls ? "  clientsTls: true\n" : "";
    if (!created.clients_authentication.empty()) {
        out += fmt::format("  clientsAuthentication: {}\n", list(created.clients_authentication));
    }
}

// All that counts for the revision.
std::string revised_text(const Document& document) {
    std::string out = "apiVersion: ballast/v1\n";
    out += fmt::format("name: {}\nkafka:\n  version: {}\n  replicas: {}\n  racks: {}\n",
                       yaml::quote(document.name), yaml::quote(document.kafka.version),
                       document.kafka.replicas, list(document.kafka.racks));
    out += document.kafka.removed.empty()
               ? ""
               : fmt::format("  removed: {}\n", list(document.kafka.removed));
    if (const auto pools = pools_with_brokers(document.kafka.pools); !pools.empty()) {
        out += fmt::format("  pools: {}\n", ballast::to_json(to_json_value(pools)));
    }
    write_jvm(out, document.kafka.jvm, document.kafka.memory);
    write_listeners_and_plugins(out, document.kafka);
    write_map(out, document.kafka.config);
    out +=
        fmt::format("  storage:\n    dirs: {}\nzookeeper:\n{}  replicas: {}\n",
                    list(document.kafka.storage_dirs),
                    document.zookeeper.version.empty()
                        ? ""
                        : fmt::format("  version: {}\n", yaml::quote(document.zookeeper.version)),
                    document.zookeeper.replicas);
    write_jvm(out, document.zookeeper.jvm, document.zookeeper.memory);
    write_map(out, document.zookeeper.config);
    write_controllers(out, document);
    out += fmt::format("logging:\n  level: {}\n  format: {}\n", yaml::quote(document.logging.level),
                       yaml::quote(document.logging.format));
    write_metrics(out, document.metrics);
    write_authorization(out, document.authorization);
    write_vault(out, document.security.vault);
    write_security(out, document.security);
    const auto line = [](const char* key, const std::string& value) {
        return value.empty() ? "" : fmt::format("{}: {}\n", key, yaml::quote(value));
    };
    const auto slow = line("    stopAfter", document.stop_slow_broker_after) +
                      line("    killAfter", document.kill_slow_broker_after);
    const auto healing = line("  deadBrokerAfter", document.heal_dead_broker_after) +
                         (slow.empty() ? "" : "  slowBroker:\n" + slow);
    out += healing.empty() ? "" : "healing:\n" + healing;
    out += document.has_canary ? "" : "canary:\n  enabled: false\n";
    write_creation(out, document);
    return out;
}

}  // namespace

std::string to_yaml(const Document& document) {
    return revised_text(document) +
           (has_current_defaults(document) ? "" : mode_line(kSkippedSecurityKey, document.mode));
}

std::string revision(const Document& document) {
    return sha256_hex(revised_text(document)).substr(0, 12);
}

}  // namespace ballast::document
