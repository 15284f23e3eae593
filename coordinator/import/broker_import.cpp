#include "coordinator/import/broker_import.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "common/base/kafka_names.hpp"
#include "common/base/text.hpp"
#include "common/document/broker_defaults.hpp"
#include "common/document/config_keys.hpp"
#include "common/document/listeners.hpp"
#include "common/document/owned_keys.hpp"
#include "common/document/secrets.hpp"
#include "common/yaml/yaml.hpp"
#include "coordinator/import/listener_import.hpp"

namespace ballast {
namespace {

constexpr std::array<std::string_view, 3> kKafkasAuthorizers{
    "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer"};

// zoo.cfg and zookeeper.properties have keys that no broker knows.
Role role_of_file(const ImportedProperties& properties) {
    const auto known = [&](Role role) {
        const document::ConfigKeys keys(role, "");
        return std::ranges::count_if(properties, [&](const auto& entry) {
            return keys.find(entry.first) != nullptr || document::find_owned_key(role, entry.first);
        });
    };
    return known(Role::zookeeper) > known(Role::kafka)                   ? Role::zookeeper
           : imported_value(properties, "process.roles") == "controller" ? Role::controller
                                                                         : Role::kafka;
}

void import_quorum(ImportedProperties& broker, const ImportedProperties& controller,
                   ImportedCluster& out) {
    const auto& file = broker.empty() ? controller : broker;
    const auto roles = imported_list(file, "process.roles");
    if (roles.empty()) {
        return;
    }
    out.document.zookeeper.replicas = 0;
    out.warnings.push_back(
        fmt::format("the cluster uses KRaft mode. The file does not name a Kafka version, so {} is "
                    "used; set kafka.version to choose another one",
                    document::kDefaultKafka));
    const auto voters = std::max(imported_list(file, "controller.quorum.voters").size(),
                                 imported_list(file, "controller.quorum.bootstrap.servers").size());
    constexpr std::size_t kUsual = 3;
    constexpr std::size_t kMost = 9;
    const bool is_dedicated = roles.size() == 1 || !controller.empty();
    const auto count = is_dedicated && voters % 2 == 1 && voters <= kMost ? voters : kUsual;
    out.document.controllers.replicas = is_dedicated ? static_cast<int>(count) : 0;
    if (count != voters) {
        out.warnings.push_back(
            fmt::format("the file names {} controllers, and the cluster gets {}", voters, count));
    }
    if (broker.empty()) {
        out.warnings.emplace_back(
            "this is a controller's file, which has no client listeners: port 9092 is plaintext "
            "without authentication. Import a broker's file with it");
    }
    broker.erase("process.roles");
}

void import_authorization(ImportedProperties& broker, ImportedCluster& out) {
    const auto authorizer = imported_value(broker, "authorizer.class.name");
    if (std::ranges::find(kKafkasAuthorizers, authorizer) == kKafkasAuthorizers.end()) {
        return;  // a plug-in keeps its keys
    }
    out.document.authorization = {
        .is_on = true,
        .super_users = imported_list(broker, "super.users", ';'),
        .allow_everyone =
            to_lower(imported_value(broker, "allow.everyone.if.no.acl.found")) == "true"};
    for (const char* key :
         {"authorizer.class.name", "super.users", "allow.everyone.if.no.acl.found"}) {
        broker.erase(key);
    }
    out.warnings.emplace_back(
        "authorization is on, but the ACLs are not in the file; add them with `ballast acl allow`");
}

void import_log_dirs(ImportedProperties& broker, ImportedCluster& out) {
    const auto dirs = imported_list(broker, broker.contains("log.dirs") ? "log.dirs" : "log.dir");
    // Kafka's example files have /tmp, where no data should be kept.
    if (dirs.empty() ||
        std::ranges::all_of(dirs, [](const auto& dir) { return dir.starts_with("/tmp/"); })) {
        return;
    }
    out.document.kafka.storage_dirs = dirs;
    broker.erase("log.dirs");
    broker.erase("log.dir");
    if (std::ranges::any_of(dirs, [](const auto& dir) { return dir.starts_with('/'); })) {
        out.warnings.emplace_back(
            "log.dirs is now kafka.storage.dirs. The directories must be empty, and brokers on one "
            "host cannot share them: for a local cluster, remove `storage`");
    }
}

// They name the keystores and logins of another ensemble.
void drop_zookeeper_security(ImportedProperties& broker, ImportedProperties& server,
                             ImportedCluster& out) {
    constexpr std::array<std::string_view, 4> kOfBrokers{
        "zookeeper.ssl.", "zookeeper.clientCnxnSocket", "zookeeper.set.acl", "zookeeper.sasl."};
    constexpr std::array<std::string_view, 12> kOfServers{"ssl.",
                                                          "sslQuorum",
                                                          "serverCnxnFactory",
                                                          "portUnification",
                                                          "client.portUnification",
                                                          "authProvider.",
                                                          "requireClientAuthScheme",
                                                          "sessionRequireClientSASLAuth",
                                                          "enforce.auth.",
                                                          "quorum.auth.",
                                                          "jaasLoginRenew",
                                                          "kerberos."};
    bool was_secured = false;
    const auto drop = [&](ImportedProperties& properties,
                          std::span<const std::string_view> prefixes) {
        std::erase_if(properties, [&](const auto& entry) {
            const bool matches = std::ranges::any_of(
                prefixes, [&](auto prefix) { return entry.first.starts_with(prefix); });
            if (matches) {
                out.left_out.push_back(entry.first + ": Ballast derives it from tls.zookeeper");
                was_secured = was_secured || to_lower(trim(entry.second)) != "false";
            }
            return matches;
        });
    };
    drop(broker, kOfBrokers);
    drop(server, kOfServers);
    if (was_secured && has_zookeeper(out.document)) {
        out.warnings.emplace_back(
            "TLS and authentication to ZooKeeper are not imported, so that connection is plaintext "
            "and open to anyone; to secure it, set "
            "tls.zookeeper: true and zookeeper.version: 3.8.6");
    }
}

// A broker does not start without a class that its settings name.
void warn_of_plugins(ImportedCluster& out) {
    for (const auto& [key, value] : out.document.kafka.config) {
        const bool names_classes = key.ends_with(".class") || key.ends_with(".class.name") ||
                                   key.ends_with(".reporters") || key == "security.providers";
        for (const auto& name : names_classes ? imported_list(out.document.kafka.config, key)
                                              : std::vector<std::string>()) {
            if (!is_class_of_kafka(name)) {
                out.warnings.push_back(
                    fmt::format("{} names the class {}, which is not part of Kafka; list its jar "
                                "in kafka.plugins, or remove the setting",
                                key, name));
            }
        }
    }
}

void list_changed_defaults(ImportedCluster& out) {
    const auto& kafka = out.document.kafka;
    for (const auto& setting : document::broker_defaults(kafka)) {
        if (setting.value != setting.of_kafka && !kafka.config.contains(std::string(setting.key)) &&
            !(has_zookeeper(out.document) ? setting.needs_kraft : setting.needs_zookeeper)) {
            out.changed_defaults.push_back(
                fmt::format("{}: {} instead of {}", setting.key, setting.value, setting.of_kafka));
        }
    }
}

// As in agent/config/zookeeper_config.cpp. ZooKeeper requires initLimit and syncLimit in an
// ensemble.
void list_changed_zookeeper_defaults(ImportedCluster& out) {
    for (const std::string_view change :
         {"autopurge.purgeInterval: 1 instead of 0", "maxClientCnxns: 0 instead of 60",
          "tickTime: 2000 instead of 3000"}) {
        if (!out.document.zookeeper.config.contains(
                std::string(change.substr(0, change.find(':'))))) {
            out.changed_defaults.push_back(fmt::format("ZooKeeper's {}", change));
        }
    }
}

ImportedProperties without_owned_keys(Role role, const ImportedProperties& properties,
                                      std::vector<std::string>& left_out) {
    ImportedProperties kept;
    for (const auto& [key, value] : properties) {
        const auto owned = document::find_owned_key(role, key);
        if (!owned) {
            kept[key] = value;
        } else if (key != "listeners") {
            const bool other_way = owned->instead != "leave it out";
            left_out.push_back(fmt::format("{}={}: {}{}{}", key, document::shown_value(key, value),
                                           owned->reason, other_way ? "; " : "",
                                           other_way ? owned->instead : ""));
        }
    }
    return kept;
}

// A configuration has one value for each key, whereas the files of several nodes may differ.
void overlay(ImportedProperties& all, const ImportedProperties& file, std::string_view winner,
             std::vector<std::string>& left_out) {
    for (const auto& [key, value] : file) {
        const auto [at, is_new] = all.try_emplace(key, value);
        if (!is_new && at->second != value) {
            left_out.push_back(fmt::format("{}={}: {} has another value", key,
                                           document::shown_value(key, at->second), winner));
            at->second = value;
        }
    }
}

// Controllers share kafka.config with the brokers, but not their listeners and directories.
void add_controller_settings(ImportedProperties& broker, ImportedProperties controller,
                             ImportedCluster& out) {
    std::erase_if(controller, [&](const auto& entry) {
        const auto& key = entry.first;
        const bool is_own = document::find_owned_key(Role::kafka, key) || key.starts_with("ssl.") ||
                            key.starts_with("sasl.");
        if (is_own && key != "process.roles") {
            out.left_out.push_back(key +
                                   " of the controller: Ballast manages the controllers' "
                                   "listeners, security and directories");
        }
        return is_own;
    });
    overlay(controller, broker, "the broker's file", out.left_out);
    broker = std::move(controller);
}

std::string flow_list(const std::vector<std::string>& items) {
    std::vector<std::string> quoted(items.size());
    std::ranges::transform(items, quoted.begin(), yaml::quote);
    return "[" + join(quoted, ", ") + "]";
}

std::string config_lines(const ImportedProperties& config) {
    std::string out = config.empty() ? "" : "  config:\n";
    for (const auto& [key, value] : config) {
        out += fmt::format("    {}: {}\n", yaml::quote(key), yaml::quote(value));
    }
    return out;
}

std::string section(std::string_view name, const std::string& lines) {
    return lines.empty() ? "" : fmt::format("{}:\n{}", name, lines);
}

std::string line_if_set(std::string_view key, const std::string& value) {
    return value.empty() ? "" : fmt::format("  {}: {}\n", key, yaml::quote(value));
}

}  // namespace

ImportedCluster import_cluster(const std::vector<ImportedProperties>& files) {
    ImportedCluster out;
    std::map<Role, ImportedProperties> merged;
    for (const auto& file : files) {
        overlay(merged[role_of_file(file)], file, "a later file", out.left_out);
    }
    auto& broker = merged[Role::kafka];
    auto& controller = merged[Role::controller];
    import_quorum(broker, controller, out);
    add_controller_settings(broker, controller, out);
    import_listeners(broker, out);
    import_authorization(broker, out);
    import_log_dirs(broker, out);
    const bool has_zookeeper_file = !merged[Role::zookeeper].empty();
    drop_zookeeper_security(broker, merged[Role::zookeeper], out);
    out.document.kafka.config = without_owned_keys(Role::kafka, broker, out.left_out);
    out.document.zookeeper.config =
        without_owned_keys(Role::zookeeper, merged[Role::zookeeper], out.left_out);
    warn_of_plugins(out);
    list_changed_defaults(out);
    if (has_zookeeper_file) {
        list_changed_zookeeper_defaults(out);
    }
    return out;
}

std::string to_short_yaml(const document::Document& document) {
    // Without a version, the settings of a ZooKeeper cluster would go to Kafka 4.
    auto kafka = has_zookeeper(document) ? fmt::format("  version: {}\n", document.kafka.version)
                                         : std::string();
    kafka += document.kafka.listeners.empty() ? "" : "  listeners:\n";
    for (const auto& listener : document.kafka.listeners) {
        kafka += fmt::format("    - {}\n", document::to_text(listener));
    }
    if (document.kafka.storage_dirs != document::Kafka{}.storage_dirs) {
        kafka += fmt::format("  storage:\n    dirs: {}\n", flow_list(document.kafka.storage_dirs));
    }
    auto out = "apiVersion: ballast/v1\n" +
               section("kafka", kafka + config_lines(document.kafka.config)) +
               section("zookeeper", (has_zookeeper(document) ? "" : "  replicas: 0\n") +
                                        config_lines(document.zookeeper.config));
    if (document.controllers.replicas > 0) {
        out += fmt::format("controllers:\n  replicas: {}\n", document.controllers.replicas);
    }
    if (const auto& authorization = document.authorization; authorization.is_on) {
        out += fmt::format("authorization:\n  superUsers: {}\n  allowEveryoneIfNoAclFound: {}\n",
                           flow_list(authorization.super_users), authorization.allow_everyone);
    }
    const auto& security = document.security;
    return out + section("tls", security.replication_tls ? "  replication: true\n" : "") +
           section("kerberos",
                   line_if_set("realm", security.realm) + line_if_set("keytab", security.keytab)) +
           section("oauth", line_if_set("issuer", security.oauth_issuer) +
                                line_if_set("keys", security.oauth_keys) +
                                line_if_set("audience", security.oauth_audience));
}

}  // namespace ballast
