#include "coordinator/import/declaration_import.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/yaml/yaml.hpp"
#include "coordinator/admin/topics/refusals.hpp"
#include "coordinator/import/strimzi_values.hpp"
#include "coordinator/import/taken_fields.hpp"

namespace ballast {
namespace {

using yaml::Node;

// "DescribeConfigs" becomes "describe-configs", or with '_' "describe_configs".
std::string separated_words(std::string_view camel, char separator) {
    std::string out;
    for (const char c : camel) {
        out.append(c >= 'A' && c <= 'Z' && !out.empty() ? 1 : 0, separator).push_back(c);
    }
    return to_lower(out);
}

// Strimzi's earlier topic operator copied all of a topic's settings into its resource.
const char* why_setting_is_dropped(std::string_view key) {
    if (key.ends_with(".replication.throttled.replicas")) {
        return "it is left over from a reassignment";
    }
    if (key == "message.timestamp.difference.max.ms") {
        return "Kafka 4 refuses it; use message.timestamp.before.max.ms and "
               "message.timestamp.after.max.ms";
    }
    return key == "message.format.version" || key == "message.downconversion.enable"
               ? "Kafka 4 refuses it"
               : nullptr;
}

std::string_view without_namespace(std::string_view cluster) {
    return cluster.substr(cluster.find('/') + 1);
}

class ResourceReader {
  public:
    ResourceReader(const std::string& file, int first_line, ImportedDeclarations& into)
        : file_(file), first_line_(first_line), into_(into) {}

    Error error_at(yaml::Position position, std::string_view what) const {
        return {ErrorKind::invalid,
                fmt::format("{}:{}: {}", file_, first_line_ + std::max(position.line, 1), what),
                {}};
    }

    Result<void> read(const Node& root) {
        const auto& kind = below(root, {"kind"}).text;
        if (kind.ends_with("List")) {
            for (const auto& item : below(root, {"items"}).items) {
                TRY_VOID(read(item));
            }
            return {};
        }
        const auto& name = below(root, {"metadata", "name"}).text;
        if (below(root, {"metadata", "annotations", "strimzi.io/managed"}).text == "false") {
            into_.left_out.push_back(fmt::format("{} {}: Strimzi does not manage it", kind, name));
            return {};
        }
        if (kind == "KafkaTopic" || kind == "KafkaUser") {
            const auto resource = kind + " " + name;
            if (!is_of_chosen_cluster(resource, below(root, {"metadata"}))) {
                return {};
            }
            const auto& spec = below(root, {"spec"});
            TRY_VOID(kind == "KafkaTopic" ? read_strimzi_topic(name, spec) : read_user(name, spec));
            name_other_fields(resource, spec);
            return {};
        }
        if (kind == "Kafka" || kind == "KafkaNodePool") {
            const auto resource = kind + " " + name;
            if (!into_.wants_values) {
                into_.left_out.push_back(
                    resource + ": --helm-values converts its listeners, metrics rules and labels");
            } else if (is_of_chosen_cluster(resource, below(root, {"metadata"}))) {
                import_chart_values(resource, below(root, {"spec"}), into_.values, into_.left_out,
                                    into_.warnings);
                into_.lacks_authorizer =
                    into_.lacks_authorizer ||
                    (kind == "Kafka" &&
                     below(root, {"spec", "kafka", "authorization"}).entries.empty());
            }
            return {};
        }
        if (!kind.empty()) {
            into_.left_out.push_back(
                fmt::format("{} {}: only KafkaTopic and KafkaUser are imported", kind, name));
            return {};
        }
        // Bitnami's chart is often a subchart named kafka.
        TRY_VOID(read_bitnami_values("", root));
        TRY_VOID(read_bitnami_values("kafka.", below(root, {"kafka"})));
        for (const auto& path : fields_.rest("", root)) {
            into_.left_out.push_back(path + ": only the topics and their settings are imported");
        }
        return {};
    }

  private:
    const std::string& file_;
    int first_line_;
    ImportedDeclarations& into_;
    TakenFields fields_;

    bool is_of_chosen_cluster(const std::string& resource, const Node& metadata) {
        const auto& label = resource.starts_with("Kafka ")
                                ? below(metadata, {"name"}).text
                                : below(metadata, {"labels", "strimzi.io/cluster"}).text;
        const auto& space = below(metadata, {"namespace"}).text;
        const auto cluster = space.empty() ? label : space + "/" + label;
        const auto& chosen = into_.chosen_cluster;
        const bool is_chosen = chosen.empty() || chosen == label || chosen == cluster;
        if (!label.empty()) {
            (is_chosen ? into_.clusters : into_.other_clusters).insert(cluster);
        }
        if (!is_chosen) {
            into_.left_out.push_back(resource + (label.empty()
                                                     ? ": it has no label strimzi.io/cluster"
                                                     : ": it belongs to the cluster " + cluster));
        }
        return is_chosen;
    }

    void name_other_fields(const std::string& resource, const Node& spec) {
        for (const auto& entry : spec.entries) {
            for (const auto& path : fields_.rest("spec." + entry.key, entry.value)) {
                into_.left_out.push_back(fmt::format(
                    "{} of {}: declarations have no such field{}", path, resource,
                    entry.value.find("secret") == nullptr
                        ? ""
                        : "; to write the Secret to another namespace, give the user `secret: "
                          "{namespace, name}` in the chart's values"));
            }
        }
    }

    Result<int> count(const Node& map, const char* key, int fallback) {
        const auto& node = fields_.take(map, {key});
        if (node.kind == yaml::Kind::null) {
            return fallback;
        }
        const auto number = parse_integer(node.text).value_or(0);
        if (number < 1 || number > kMaxTopicPartitions) {
            return std::unexpected(error_at(
                node.position,
                fmt::format("{} must be a whole number from 1 to {}", key, kMaxTopicPartitions)));
        }
        return static_cast<int>(number);
    }

    void add_topic(document::DeclaredTopic topic, const Node& config) {
        if (topic.name.starts_with("__")) {
            into_.left_out.push_back(fmt::format("topic {}: it is an internal topic", topic.name));
            return;
        }
        if (config.kind != yaml::Kind::map && config.kind != yaml::Kind::null) {
            into_.left_out.push_back(
                fmt::format("config of topic {}: it is not a map", topic.name));
        }
        for (const auto& entry : config.entries) {
            if (const auto* const why = entry.value.kind == yaml::Kind::map
                                            ? "its value is a map"
                                            : why_setting_is_dropped(entry.key)) {
                into_.left_out.push_back(
                    fmt::format("{} of topic {}: {}", entry.key, topic.name, why));
                continue;
            }
            std::vector<std::string> values;
            for (const auto& item : entry.value.items) {
                values.push_back(item.text);
            }
            topic.config[entry.key] = entry.value.text + join(values, ",");
        }
        into_.declared.topics.push_back(std::move(topic));
    }

    Result<void> read_strimzi_topic(const std::string& name, const Node& spec) {
        const auto& own_name = fields_.take(spec, {"topicName"}).text;
        TRY(const int partitions, count(spec, "partitions", 0));
        TRY(const int replicas, count(spec, "replicas", 0));
        add_topic({own_name.empty() ? name : own_name, partitions, replicas},
                  fields_.take(spec, {"config"}));
        return {};
    }

    // The topics may rely on these, for example on a higher message.max.bytes.
    void name_broker_settings(const std::string& prefix, const Node& section) {
        for (const auto* const key :
             {"config", "extraConfig", "extraConfigYaml", "overrideConfiguration"}) {
            const auto& node = below(section, {key});
            std::vector<std::string> names;
            for (const auto& [name, value] : parse_properties(node.text)) {
                names.push_back(name);
            }
            for (const auto& entry : node.entries) {
                names.push_back(entry.key);
            }
            if (!names.empty()) {
                fields_.take(node);
                into_.left_out.push_back(
                    fmt::format("{}{} ({}): the topics may rely on these broker settings; set "
                                "those that you need in kafka.config",
                                prefix, key, join(names, ", ")));
            }
        }
    }

    Result<void> read_bitnami_values(const std::string& prefix, const Node& values) {
        name_broker_settings(prefix, values);
        name_broker_settings(prefix + "controller.", below(values, {"controller"}));
        name_broker_settings(prefix + "broker.", below(values, {"broker"}));
        return read_provisioning(below(values, {"provisioning"}));
    }

    // An empty list has no item that could be taken.
    const std::vector<Node>& items_of(const Node& node, FieldPath path) {
        const auto& list = below(node, path);
        if (list.items.empty() && list.entries.empty() && list.text.empty()) {
            fields_.take(list);
        }
        return list.items;
    }

    Result<void> read_provisioning(const Node& provisioning) {
        fields_.take(provisioning, {"enabled"});
        TRY(const int usual_partitions, count(provisioning, "numPartitions", 1));
        TRY(const int usual_replicas, count(provisioning, "replicationFactor", 1));
        for (const auto& topic : items_of(provisioning, {"topics"})) {
            const auto& name = fields_.take(topic, {"name"}).text;
            TRY(const int partitions, count(topic, "partitions", usual_partitions));
            TRY(const int replicas, count(topic, "replicationFactor", usual_replicas));
            if (replicas == 1) {
                into_.warnings.push_back(fmt::format(
                    "topic {} has one replica, so it is unavailable while its broker restarts",
                    name));
            }
            add_topic({name, partitions, replicas}, fields_.take(topic, {"config"}));
        }
        if (!items_of(provisioning, {"extraProvisioningCommands"}).empty()) {
            fields_.take(provisioning, {"extraProvisioningCommands"});
            into_.left_out.emplace_back(
                "provisioning.extraProvisioningCommands: declare their ACLs under `acls`");
        }
        return {};
    }

    Result<document::DeclaredAcl> read_acl(const Node& rule) {
        const auto& resource = below(rule, {"resource"});
        const auto& type = fields_.take(resource, {"type"}).text;
        const auto& host = fields_.take(rule, {"host"}).text;
        const auto& pattern = fields_.take(resource, {"patternType"}).text;
        const auto& permission = fields_.take(rule, {"type"}).text;
        // Any guess could grant what the resource does not.
        if (!permission.empty() && permission != "allow" && permission != "deny") {
            return std::unexpected(error_at(rule.position, "type must be allow or deny"));
        }
        if (!pattern.empty() && pattern != "literal" && pattern != "prefix") {
            return std::unexpected(
                error_at(rule.position, "resource.patternType must be literal or prefix"));
        }
        document::DeclaredAcl acl{.user = {},
                                  .cluster = type == "cluster",
                                  .prefix = pattern == "prefix",
                                  .host = host == "*" ? "" : host,
                                  .deny = permission == "deny"};
        auto* const names = type == "topic"             ? &acl.topics
                            : type == "group"           ? &acl.groups
                            : type == "transactionalId" ? &acl.transactional_ids
                                                        : nullptr;
        if (names != nullptr) {
            names->push_back(fields_.take(resource, {"name"}).text);
        } else if (!acl.cluster) {
            return std::unexpected(error_at(
                rule.position, "resource.type must be topic, group, transactionalId or cluster"));
        }
        auto operations = fields_.take(rule, {"operations"}).items;
        if (rule.find("operation") != nullptr) {
            operations.push_back(fields_.take(rule, {"operation"}));
        }
        for (const auto& operation : operations) {
            acl.operations.push_back(separated_words(operation.text, '-'));
        }
        return acl;
    }

    Result<void> read_user(const std::string& name, const Node& spec) {
        const auto& type = fields_.take(spec, {"authentication", "type"}).text;
        document::DeclaredUser user{.name = name,
                                    .authentication = type == "tls"             ? "mtls"
                                                      : type == "scram-sha-512" ? type
                                                                                : "external"};
        if (type.starts_with("tls")) {
            into_.warnings.push_back(fmt::format(
                "the principal of {0} becomes User:{0} instead of User:CN={0}; its ACLs and quotas "
                "are translated{1}",
                name, type == "tls" ? ", and it gets a certificate of the cluster's CA" : ""));
        } else if (type == "scram-sha-512") {
            const auto& own =
                fields_.take(spec, {"authentication", "password", "valueFrom", "secretKeyRef"});
            const bool has_own = own.kind == yaml::Kind::map;
            into_.warnings.push_back(
                fmt::format("user {} gets a new password; to keep its own, add `passwordSecret: "
                            "{{name: {}, key: "
                            "{}}}` in Helm values, or passwordFile in cluster.yaml",
                            name, has_own ? below(own, {"name"}).text : name,
                            has_own ? below(own, {"key"}).text : "password"));
        } else if (!type.empty()) {
            into_.left_out.push_back(
                fmt::format("authentication {} of user {}: it is not known, so Ballast gives this "
                            "user no credentials",
                            type, name));
        }
        if (below(spec, {"authorization", "type"}).text == "simple") {
            fields_.take(spec, {"authorization", "type"});
        }
        for (const auto& rule : items_of(spec, {"authorization", "acls"})) {
            TRY(user.acls.emplace_back(), read_acl(rule));
        }
        for (const auto& quota : fields_.take(spec, {"quotas"}).entries) {
            user.quotas[separated_words(quota.key, '_')] = quota.value.text;
        }
        into_.declared.users.push_back(std::move(user));
        return {};
    }
};

}  // namespace

bool has_importable_declarations(std::string_view text) {
    return text.contains("kafka.strimzi.io/") ||
           std::ranges::any_of(split(text, '\n'), [](std::string_view line) {
               return trim(line).starts_with("provisioning:");
           });
}

Result<void> check_one_cluster(const ImportedDeclarations& imported) {
    auto clusters = imported.clusters;
    // Files in Git often leave the namespace to kubectl.
    for (const auto& cluster : imported.clusters) {
        if (cluster.contains('/')) {
            clusters.erase(std::string(without_namespace(cluster)));
        }
    }
    if (clusters.size() > 1) {
        return fail(ErrorKind::invalid,
                    fmt::format("the resources belong to several Strimzi clusters: {}; choose one "
                                "with --strimzi-cluster",
                                fmt::join(clusters, ", ")));
    }
    if (clusters.empty() && !imported.chosen_cluster.empty()) {
        return fail(
            ErrorKind::invalid,
            fmt::format("--strimzi-cluster: no resource belongs to {}{}{}", imported.chosen_cluster,
                        imported.other_clusters.empty() ? "" : "; the files have ",
                        fmt::join(imported.other_clusters, ", ")));
    }
    return {};
}

Result<void> import_declarations(std::string_view text, const std::string& file,
                                 ImportedDeclarations& into) {
    auto lines = split(text, '\n');
    lines.emplace_back("---");
    std::string part;
    int first_line = 0;
    int number = 0;
    for (const auto line : lines) {
        ++number;
        if (!line.starts_with("---")) {
            part.append(line).push_back('\n');
            continue;
        }
        ResourceReader reader(file, std::exchange(first_line, number), into);
        const auto root =
            yaml::parse(std::exchange(part, ""), {.last_value_wins = true, .references = true});
        if (!root) {
            return std::unexpected(reader.error_at(root.error().position, root.error().message));
        }
        TRY_VOID(reader.read(*root));
    }
    return {};
}

}  // namespace ballast
