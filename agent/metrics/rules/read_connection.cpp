#include <fmt/format.h>

#include "agent/metrics/rules/configuration_parts.hpp"
#include "common/base/text.hpp"

namespace ballast::agent::metrics {
namespace {

constexpr std::string_view kUseWebYml =
    "remove it here and configure it in web.yml (Prometheus exporter toolkit)";

// "${NAME}" alone is the environment's value; anything else, "${}" too, is what it says
// (jmx_exporter's VariableResolver).
void check_credential(const yaml::Node* node, const std::string& key,
                      const Environment& environment, YamlValues& values) {
    if (node == nullptr || node->kind == yaml::Kind::null) {
        return;
    }
    const auto text = values.text(*node, key).value_or("");
    const auto word = trim(text);
    if (!word.starts_with("${") || !word.ends_with("}") || word == "${}") {
        return;
    }
    const std::string name(trim(word.substr(2, word.size() - 3)));
    const auto value = name.empty() ? std::nullopt : environment(name);
    if (!value || trim(*value).empty()) {
        values.refuse(node->position, key,
                      name.empty() ? "${ } does not name an environment variable"
                                   : fmt::format("the environment variable {} is {}", name,
                                                 value ? "empty" : "not set"),
                      "set it in the agent's environment, or write the value directly");
    }
}

void read_store(const yaml::Node* node, const std::string& path, YamlValues& values) {
    if (node == nullptr || !values.is_map(*node, path)) {
        return;
    }
    for (const auto* const key : {"filename", "type", "password"}) {
        if (const auto* const value = node->find(key)) {
            values.text(*value, fmt::format("{}.{}", path, key));
        }
    }
}

// A list, or one text with ',' in it.
void read_choices(const yaml::Node* node, const std::string& path, YamlValues& values) {
    if (node != nullptr && node->kind == yaml::Kind::sequence) {
        values.texts(*node, path);
    } else if (node != nullptr) {
        values.text(*node, path);
    }
}

void read_ssl(const yaml::Node& node, YamlValues& values) {
    if (node.kind == yaml::Kind::scalar) {
        values.boolean(node, "ssl");
        return;
    }
    if (!values.is_map(node, "ssl")) {
        return;
    }
    if (const auto* const enabled = node.find("enabled")) {
        values.boolean(*enabled, "ssl.enabled");
    }
    read_store(node.find("keyStore"), "ssl.keyStore", values);
    read_store(node.find("trustStore"), "ssl.trustStore", values);
    read_choices(node.find("protocols"), "ssl.protocols", values);
    read_choices(node.find("ciphers"), "ssl.ciphers", values);
}

void read_authentication(const yaml::Node& node, YamlValues& values) {
    const std::string path = "httpServer.authentication";
    if (!values.is_map(node, path)) {
        return;
    }
    if (const auto* const plugin = node.find("plugin")) {
        values.refuse(plugin->position, path + ".plugin",
                      "Ballast's exporter does not run in a JVM and cannot load a Java class",
                      std::string(kUseWebYml));
    }
    if (const auto* const basic = node.find("basic")) {
        values.refuse(basic->position, path + ".basic", "credentials are not read from this file",
                      std::string(kUseWebYml));
    }
}

}  // namespace

void read_connection(const yaml::Node& root, const Environment& environment, YamlValues& values) {
    const auto* const host_port = root.find("hostPort");
    const auto* const url = root.find("jmxUrl");
    if (host_port != nullptr && url != nullptr) {
        values.refuse(url->position, "jmxUrl", "cannot be combined with hostPort",
                      "keep only one of them");
    }
    if (host_port != nullptr) {
        values.scalar(*host_port, "hostPort");
    } else if (url != nullptr) {
        values.text(*url, "jmxUrl");
    }
    check_credential(root.find("username"), "username", environment, values);
    check_credential(root.find("password"), "password", environment, values);
    if (const auto* const ssl = root.find("ssl"); ssl != nullptr && ssl->kind != yaml::Kind::null) {
        read_ssl(*ssl, values);
    }
}

// What protects the metrics must not be passed over in silence; what only tunes threads may.
void read_http_server(const yaml::Node& map, YamlValues& values) {
    if (!values.is_map(map, "httpServer")) {
        return;
    }
    for (const auto& entry : map.entries) {
        if (entry.key == "authentication") {
            read_authentication(entry.value, values);
        } else if (entry.key == "ssl") {
            values.refuse(entry.position, "httpServer.ssl", "TLS is not configured in this file",
                          std::string(kUseWebYml));
        } else if (entry.key == "threads") {
            values.warn(entry.position, "httpServer.threads", "has no effect in Ballast",
                        "remove it; concurrent scrapes share one collection");
        } else if (entry.key == "metrics" && entry.value.kind == yaml::Kind::map) {
            if (const auto* const path = entry.value.find("path")) {
                values.text(*path, "httpServer.metrics.path");
            }
        } else {
            warn_of_unknown(entry, "httpServer.", {"metrics", "threads", "authentication", "ssl"},
                            values);
        }
    }
}

}  // namespace ballast::agent::metrics
