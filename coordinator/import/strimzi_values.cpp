#include "coordinator/import/strimzi_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/file_name.hpp"
#include "common/cluster/ports.hpp"
#include "coordinator/import/taken_fields.hpp"

namespace ballast {
namespace {

using yaml::Node;
using Path = FieldPath;

class SpecReader {
  public:
    SpecReader(const std::string& resource, Json::Value& values, std::vector<std::string>& left_out,
               std::vector<std::string>& warnings)
        : resource_(resource), values_(values), left_out_(left_out), warnings_(warnings) {}

    void read(const Node& spec) {
        const auto& kafka = resource_.starts_with("Kafka ") ? below(spec, {"kafka"}) : spec;
        for (const auto& listener : below(kafka, {"listeners"}).items) {
            read_listener(listener);
        }
        if (!below(kafka, {"listeners"}).items.empty()) {
            close_default_port();
        }
        read_rules("kafka", kafka);
        read_rules("zookeeper", below(spec, {"zookeeper"}));
        read_claim_labels(is_controller_pool(spec) ? "controllers" : "kafka", kafka);
        read_claim_labels("zookeeper", below(spec, {"zookeeper"}));
        for (const auto& path : fields_.rest("spec", spec)) {
            left_out_.push_back(fmt::format("{} of {}: it is not converted", path, resource_));
        }
    }

  private:
    const std::string& resource_;
    Json::Value& values_;
    std::vector<std::string>& left_out_;
    std::vector<std::string>& warnings_;
    TakenFields fields_;

    static bool is_controller_pool(const Node& spec) {
        const auto& roles = below(spec, {"roles"}).items;
        return roles.size() == 1 && roles.front().text == "controller";
    }

    const Node& take(const Node& node, Path path) { return fields_.take(node, path); }

    void copy_text(Json::Value& into, const char* key, const Node& node, Path path) {
        if (const auto& text = take(node, path).text; !text.empty()) {
            into[key] = text;
        }
    }

    void copy_number(Json::Value& into, const char* key, const Node& node, Path path) {
        if (const auto number = parse_integer(below(node, path).text)) {
            into[key] = Json::Int64{*number};
            take(node, path);
        }
    }

    void copy_map(Json::Value& into, const char* key, const Node& node, Path path) {
        for (const auto& entry : take(node, path).entries) {
            into[key][entry.key] = entry.value.text;
        }
    }

    void read_rules(const char* role, const Node& section) {
        const auto& config = below(section, {"metricsConfig"});
        const auto& source = below(config, {"valueFrom", "configMapKeyRef"});
        if (below(config, {"type"}).text == "jmxPrometheusExporter" && !source.entries.empty()) {
            auto& rules = values_["metrics"]["rules"][role];
            rules["configMap"] = below(source, {"name"}).text;
            rules["key"] = below(source, {"key"}).text;
            take(config, {});
        }
    }

    // The chart's labels are for all brokers, so a later pool with other labels is left out.
    void read_claim_labels(const char* role, const Node& section) {
        const auto& labels =
            below(section, {"template", "persistentVolumeClaim", "metadata", "labels"});
        Json::Value storage;
        for (const auto& entry : labels.entries) {
            storage["labels"][entry.key] = entry.value.text;
        }
        const auto& known = std::as_const(values_)[role]["storage"];
        if (!storage.isNull() && (known.isNull() || known == storage)) {
            values_[role]["storage"] = storage;
            take(labels, {});
        }
    }

    // Strimzi advertises the port of the Service, the node or the ingress controller.
    static std::string usual_port(const std::string& type, const Node& listener, const Node& own) {
        return type == "nodeport"                     ? below(own, {"nodePort"}).text
               : type == "route" || type == "ingress" ? "443"
                                                      : below(listener, {"port"}).text;
    }

    static std::string address(const std::string& host, const std::string& port) {
        return host.empty() || port.empty() ? ""
               : host.contains(':')         ? fmt::format("[{}]:{}", host, port)
                                            : fmt::format("{}:{}", host, port);
    }

    std::string first_of(const Node& node, Path keys) {
        for (const auto key : keys) {
            if (!below(node, {key}).text.empty()) {
                return take(node, {key}).text;
            }
        }
        return {};
    }

    // False if a broker's address is one that Strimzi discovers.
    bool read_addresses(const std::string& type, const Node& listener, Json::Value& out) {
        const auto& config = below(listener, {"configuration"});
        auto pattern = first_of(config, {"advertisedHostTemplate", "hostTemplate"});
        if (const auto at = pattern.find("{nodeId}"); at != std::string::npos) {
            pattern.replace(at, std::string_view("{nodeId}").size(), "{id}");
        }
        const auto port = usual_port(type, listener, {});
        if (!address(pattern, port).empty()) {
            out["advertised"] = address(pattern, port);
        }
        for (const auto& broker : below(config, {"brokers"}).items) {
            Json::Value entry;
            copy_number(entry, "id", broker, {"broker"});
            copy_number(entry, "nodePort", broker, {"nodePort"});
            copy_text(entry, "loadBalancerIP", broker, {"loadBalancerIP"});
            copy_map(entry, "annotations", broker, {"annotations"});
            auto host = first_of(broker, {"advertisedHost", "host"});
            host = !host.empty()      ? host
                   : !pattern.empty() ? pattern
                                      : below(broker, {"loadBalancerIP"}).text;
            const auto own_port = first_of(broker, {"advertisedPort"});
            const auto own =
                address(host, own_port.empty() ? usual_port(type, listener, broker) : own_port);
            if (own.empty() || own.contains("{node") || !entry.isMember("id")) {
                return false;
            }
            if (std::as_const(out)["advertised"] != own) {
                entry["advertised"] = own;
            }
            out["brokers"].append(std::move(entry));
        }
        return !pattern.contains("{node") &&
               (out.isMember("advertised") || out.isMember("brokers"));
    }

    void read_bootstrap(const std::string& type, const Node& listener, Json::Value& out) {
        const auto& bootstrap = below(listener, {"configuration", "bootstrap"});
        const auto& names = below(bootstrap, {"alternativeNames"}).items;
        const auto& dns =
            below(bootstrap, {"annotations", "external-dns.alpha.kubernetes.io/hostname"}).text;
        const auto name =
            std::ranges::find_if(names, [](const Node& one) { return !one.text.contains('*'); });
        auto host = first_of(bootstrap, {"host"});
        host = !host.empty()         ? host
               : name != names.end() ? take(*name, {}).text
               : !dns.empty()        ? dns
                                     : below(bootstrap, {"loadBalancerIP"}).text;
        if (const auto own = address(host, usual_port(type, listener, bootstrap)); !own.empty()) {
            out["bootstrap"] = own;
            copy_text(out, "bootstrapLoadBalancerIP", bootstrap, {"loadBalancerIP"});
            copy_number(out, "bootstrapNodePort", bootstrap, {"nodePort"});
            copy_map(out, "bootstrapAnnotations", bootstrap, {"annotations"});
        }
    }

    void read_service_options(const Node& config, Json::Value& out) {
        copy_text(out, "externalTrafficPolicy", config, {"externalTrafficPolicy"});
        if (out["type"] != "loadbalancer") {
            return;
        }
        copy_text(out, "loadBalancerClass", config, {"class"});
        for (const auto& range : take(config, {"loadBalancerSourceRanges"}).items) {
            out["loadBalancerSourceRanges"].append(range.text);
        }
        if (const auto& text = take(config, {"allocateLoadBalancerNodePorts"}).text;
            !text.empty()) {
            out["allocateLoadBalancerNodePorts"] = to_lower(text) == "true";
        }
    }

    // Returns why the listener is left out. A weaker listener is never written in its place.
    std::string convert_listener(const Node& listener, Json::Value& out) {
        static const std::map<std::string, std::string> kTypes{
            {"internal", "internal"},    {"nodeport", "nodeport"}, {"loadbalancer", "loadbalancer"},
            {"cluster-ip", "clusterip"}, {"route", "clusterip"},   {"ingress", "clusterip"}};
        const auto& type = take(listener, {"type"}).text;
        const auto& login = take(listener, {"authentication", "type"}).text;
        const auto& config = below(listener, {"configuration"});
        copy_text(out, "name", listener, {"name"});
        copy_number(out, "port", listener, {"port"});
        if (!kTypes.contains(type) || !out.isMember("name") || !out.isMember("port")) {
            return "it needs a name, a port and one of Strimzi's usual types";
        }
        if (!login.empty() && login != "tls" && login != "scram-sha-512") {
            return fmt::format("its authentication, {}, must be configured by hand", login);
        }
        out["type"] = kTypes.at(type);
        out["tls"] = to_lower(take(listener, {"tls"}).text) == "true";
        if (!login.empty()) {
            out["authentication"] = login == "tls" ? "mtls" : login;
        }
        if (out["port"].asInt64() == ports::kBroker) {
            out["name"] = "clients";
            if (type != "internal") {
                return "port 9092 is that of the internal listener `clients`; choose another";
            }
        }
        if (const auto& pair = take(config, {"brokerCertChainAndKey"}); !pair.entries.empty()) {
            if (below(pair, {"certificate"}).text != file_name::kTlsCertificate ||
                below(pair, {"key"}).text != file_name::kTlsKey) {
                return "the Secret of its certificate must have the keys tls.crt and tls.key";
            }
            out["certificates"] = "/secrets/" + below(pair, {"secretName"}).text;
        }
        if (type == "internal") {
            return {};
        }
        read_bootstrap(type, listener, out);
        read_service_options(config, out);
        return read_addresses(type, listener, out)
                   ? ""
                   : "Ballast does not discover addresses; give each broker an advertisedHost, and "
                     "a nodePort or loadBalancerIP";
    }

    // Every broker listens on 9092, in plaintext unless the values say otherwise.
    void close_default_port() {
        Json::Value clients;
        const auto strength = [](const Json::Value& one) {
            return std::pair(one.isMember("authentication"), one["tls"].asBool());
        };
        for (const auto& listener : std::as_const(values_)["kafka"]["listeners"]) {
            if (listener["name"] == "clients") {
                return;
            }
            clients = strength(listener) > strength(clients) ? listener : clients;
        }
        if (clients.isNull()) {
            warnings_.emplace_back(
                "brokers also listen on 9092, without TLS or authentication; to change that, add "
                "the listener `clients`");
            return;
        }
        warnings_.push_back(
            fmt::format("brokers also listen on 9092, with the same security as listener {}",
                        clients["name"].asString()));
        auto& added = values_["kafka"]["listeners"].append(Json::Value());
        added["name"] = "clients";
        added["port"] = ports::kBroker;
        added["type"] = "internal";
        added["tls"] = clients["tls"];
        if (clients.isMember("authentication")) {
            added["authentication"] = clients["authentication"];
        }
    }

    void read_listener(const Node& listener) {
        const auto subject =
            fmt::format("listener {} of {}", below(listener, {"name"}).text, resource_);
        Json::Value out;
        if (const auto why = convert_listener(listener, out); !why.empty()) {
            take(listener, {});
            left_out_.push_back(fmt::format("{}: {}", subject, why));
            return;
        }
        if (const auto& type = below(listener, {"type"}).text;
            type == "route" || type == "ingress") {
            left_out_.push_back(fmt::format(
                "the Routes or Ingresses of {}: create them for the Services NAME-kafka-{}[-ID]",
                subject, out["name"].asString()));
        }
        if (out.isMember("certificates")) {
            const Json::Value secret =
                below(listener, {"configuration", "brokerCertChainAndKey", "secretName"}).text;
            auto& secrets = values_["kafka"]["secrets"];
            if (std::count(secrets.begin(), secrets.end(), secret) == 0) {
                secrets.append(secret);
            }
        }
        values_["kafka"]["listeners"].append(std::move(out));
    }
};

// NOLINTNEXTLINE(misc-no-recursion): the values are a few levels deep.
std::string yaml_of(const Json::Value& value, const std::string& indent) {
    if (!value.isObject() && !value.isArray()) {
        // Helm reads a bare `on` or `1` as a boolean or a number.
        return " " + to_json(value);
    }
    std::string out;
    for (auto at = value.begin(); at != value.end(); ++at) {
        const auto text = yaml_of(*at, indent + "  ");
        if (value.isObject()) {
            out += fmt::format("\n{}{}:{}", indent, yaml::quote(at.name()), text);
        } else {
            out += fmt::format("\n{}- {}", indent, trim(text));
        }
    }
    return out;
}

}  // namespace

void import_chart_values(const std::string& resource, const Node& spec, Json::Value& values,
                         std::vector<std::string>& left_out, std::vector<std::string>& warnings) {
    SpecReader(resource, values, left_out, warnings).read(spec);
}

std::string values_to_yaml(const Json::Value& values) {
    return values.isNull() ? "" : yaml_of(values, "").substr(1) + "\n";
}

}  // namespace ballast
