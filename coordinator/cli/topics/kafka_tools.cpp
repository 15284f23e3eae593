#include "coordinator/cli/topics/kafka_tools.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/text.hpp"

namespace ballast::cli {
namespace {

using enum BootstrapPlace;

constexpr std::array kTools{
    KafkaTool{"acls", "--command-config", before, "org.apache.kafka.tools.AclCommand", 0,
              "kafka.admin.AclCommand", 400},
    KafkaTool{"broker-api-versions", "--command-config", before,
              "org.apache.kafka.tools.BrokerApiVersionsCommand", 0,
              "kafka.admin.BrokerApiVersionsCommand", 400},
    KafkaTool{"client-metrics", "--command-config", before,
              "org.apache.kafka.tools.ClientMetricsCommand"},
    KafkaTool{"cluster", "--config", after, "org.apache.kafka.tools.ClusterTool"},
    KafkaTool{"configs", "--command-config", before, "org.apache.kafka.tools.ConfigCommand", 0,
              "kafka.admin.ConfigCommand", 404},
    KafkaTool{"console-consumer", "--consumer.config", before,
              "org.apache.kafka.tools.consumer.ConsoleConsumer", 0, "kafka.tools.ConsoleConsumer",
              308},
    KafkaTool{"console-producer", "--producer.config", before,
              "org.apache.kafka.tools.ConsoleProducer", 0, "kafka.tools.ConsoleProducer", 400},
    KafkaTool{"console-share-consumer", "--consumer-config", before,
              "org.apache.kafka.tools.consumer.ConsoleShareConsumer", 400},
    KafkaTool{"consumer-groups", "--command-config", before,
              "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand", 0,
              "kafka.admin.ConsumerGroupCommand", 308},
    KafkaTool{"consumer-perf-test", "--consumer.config", before,
              "org.apache.kafka.tools.ConsumerPerformance"},
    KafkaTool{"delegation-tokens", "--command-config", before,
              "org.apache.kafka.tools.DelegationTokenCommand"},
    KafkaTool{"delete-records", "--command-config", before,
              "org.apache.kafka.tools.DeleteRecordsCommand"},
    KafkaTool{"dump-log", "", none, "org.apache.kafka.tools.DumpLogSegments", 0,
              "kafka.tools.DumpLogSegments", 403},
    KafkaTool{"e2e-latency", "", first, "org.apache.kafka.tools.EndToEndLatency"},
    KafkaTool{"features", "--command-config", before, "org.apache.kafka.tools.FeatureCommand"},
    KafkaTool{"get-offsets", "--command-config", before, "org.apache.kafka.tools.GetOffsetShell"},
    KafkaTool{"groups", "--command-config", before, "org.apache.kafka.tools.GroupsCommand", 400},
    KafkaTool{"leader-election", "--admin.config", before,
              "org.apache.kafka.tools.LeaderElectionCommand"},
    KafkaTool{"log-dirs", "--command-config", before, "org.apache.kafka.tools.LogDirsCommand"},
    KafkaTool{"metadata-quorum", "--command-config", before,
              "org.apache.kafka.tools.MetadataQuorumCommand"},
    KafkaTool{"producer-perf-test", "--producer.config", properties,
              "org.apache.kafka.tools.ProducerPerformance"},
    KafkaTool{"reassign-partitions", "--command-config", before,
              "org.apache.kafka.tools.reassign.ReassignPartitionsCommand"},
    KafkaTool{"replica-verification", "", broker_list,
              "org.apache.kafka.tools.ReplicaVerificationTool"},
    KafkaTool{"share-consumer-perf-test", "--consumer.config", before,
              "org.apache.kafka.tools.ShareConsumerPerformance", 401},
    KafkaTool{"share-groups", "--command-config", before,
              "org.apache.kafka.tools.consumer.group.ShareGroupCommand", 400},
    KafkaTool{"streams-application-reset", "--config-file", before,
              "org.apache.kafka.tools.StreamsResetter"},
    KafkaTool{"streams-groups", "--command-config", before,
              "org.apache.kafka.tools.streams.StreamsGroupCommand", 401},
    KafkaTool{"topics", "--command-config", before, "org.apache.kafka.tools.TopicCommand"},
    KafkaTool{"transactions", "--command-config", before,
              "org.apache.kafka.tools.TransactionsCommand"},
    KafkaTool{"verifiable-consumer", "--consumer.config", before,
              "org.apache.kafka.tools.VerifiableConsumer"},
    KafkaTool{"verifiable-producer", "--producer.config", before,
              "org.apache.kafka.tools.VerifiableProducer"},
    KafkaTool{"verifiable-share-consumer", "--command-config", before,
              "org.apache.kafka.tools.VerifiableShareConsumer", 401}};

// From this release on, every tool has --bootstrap-server and --command-config (KIP-1147).
constexpr int kUniformOptionsSince = 402;
constexpr std::string_view kCommandConfig = "--command-config";
constexpr std::string_view kBootstrapProperty = "bootstrap.servers=";

struct Refused {
    std::string_view name;  // or how it begins, with a dash at its end
    std::string_view instead;
};
constexpr std::array kRefused{
    Refused{"server-start",
            "use `ballast up` to start a local cluster, or `ballast node start NODE` to start one "
            "broker"},
    Refused{"server-stop",
            "use `ballast down` to stop a local cluster, or `ballast node stop NODE` to stop one "
            "broker"},
    Refused{"storage", "`ballast up` formats the brokers' log directories"},
    Refused{"metadata-shell",
            "use `ballast topic`, `ballast config` and `ballast top` to inspect the metadata"},
    Refused{"jmx", "use `ballast jmx` to read MBeans"},
    Refused{"zookeeper-server-start",
            "use `ballast up` to start a local cluster, or `ballast node start NODE` to start one "
            "server"},
    Refused{"zookeeper-server-stop",
            "use `ballast down` to stop a local cluster, or `ballast node stop NODE` to stop one "
            "server"},
    Refused{"zookeeper-",
            "use `ballast top` or `ballast node show NODE` to see the state of ZooKeeper"},
    Refused{"connect-", "use `ballast mirror`"},
    Refused{"mirror-maker", "it is a separate service; run it from the Kafka distribution"},
    Refused{"run-class", "specify the tool by name; `ballast kafka --help` lists the tools"}};

// Each says where the cluster is.
constexpr std::array<std::string_view, 5> kAddressOptions{
    "--bootstrap-server", "--bootstrap-servers", "--bootstrap-controller", "--broker-list",
    "--zookeeper"};

std::string_view option_name(std::string_view argument) {
    return argument.substr(0, argument.find('='));
}

// e2e-latency has only positional arguments before Kafka 4.2, and still takes them afterwards.
BootstrapPlace place_for(const KafkaTool& tool, const std::vector<std::string>& arguments) {
    const bool has_options = std::ranges::any_of(
        arguments, [](const std::string& argument) { return argument.starts_with("--"); });
    return tool.place == first && has_options && !tool.config_option.empty() ? before : tool.place;
}

bool has_address(const KafkaTool& tool, const std::vector<std::string>& arguments) {
    const auto place = place_for(tool, arguments);
    if (place == first) {
        return !arguments.empty() && arguments.front().contains(':');
    }
    return std::ranges::any_of(arguments, [&](const std::string& argument) {
        const auto name = option_name(argument);
        if (name == "--broker-list" && tool.name == "reassign-partitions") {
            return false;  // these are brokers' ids
        }
        return std::ranges::find(kAddressOptions, name) != kAddressOptions.end() ||
               (tool.name == "cluster" && (name == "-b" || name == "-C")) ||
               (place == properties && argument.starts_with(kBootstrapProperty));
    });
}

// Its name in any version, or --command-config, which users expect of every tool.
bool names_settings_file(const KafkaTool& tool, std::string_view option) {
    const auto* const listed = std::ranges::find(kTools, tool.name, &KafkaTool::name);
    return option == kCommandConfig || (tool.name == "cluster" && option == "-c") ||
           (listed != kTools.end() && !option.empty() && option == listed->config_option);
}

}  // namespace

std::span<const KafkaTool> kafka_tools() {
    return kTools;
}

Result<KafkaTool> tool_in_version(KafkaTool tool, std::string_view kafka_version) {
    constexpr int kMinors = 100;
    const auto parts = split(kafka_version, '.');
    const auto release = parse_integer(parts.front()).value_or(0) * kMinors +
                         (parts.size() > 1 ? parse_integer(parts[1]).value_or(0) : 0);
    if (release < tool.since) {
        return fail(
            ErrorKind::not_found,
            fmt::format("the tool {} needs Kafka {}.{} or later, and this cluster has {}",
                        tool.name, tool.since / kMinors, tool.since % kMinors, kafka_version));
    }
    if (release < tool.moved_in) {
        tool.main_class = tool.older_class;
    }
    if (release >= kUniformOptionsSince && tool.place != none && tool.place != broker_list) {
        tool.config_option = kCommandConfig;
        tool.place = tool.place == properties ? before : tool.place;
    }
    return tool;
}

std::string tool_name(std::string_view word) {
    word.remove_prefix(word.rfind('/') + 1);  // npos + 1 is 0
    if (word.ends_with(".sh")) {
        word.remove_suffix(3);
    }
    if (word.starts_with("kafka-")) {
        word.remove_prefix(6);
    }
    return std::string(word);
}

Result<const KafkaTool*> find_tool(std::string_view word) {
    const auto name = tool_name(word);
    if (const auto* const tool = std::ranges::find(kTools, name, &KafkaTool::name);
        tool != kTools.end()) {
        return tool;
    }
    for (const auto& row : kRefused) {
        if (name == row.name || (row.name.ends_with('-') && name.starts_with(row.name))) {
            return fail(ErrorKind::refused,
                        fmt::format("cannot run {} through Ballast: {}", word, row.instead));
        }
    }
    std::vector<std::string> names;
    std::ranges::transform(kTools, std::back_inserter(names),
                           [](const KafkaTool& tool) { return std::string(tool.name); });
    const auto near = nearest(name, names);
    return fail(ErrorKind::invalid,
                near ? fmt::format("there is no tool '{}'; did you mean {}?", word, *near)
                     : fmt::format("there is no tool '{}'; the available tools are: {}", word,
                                   join(names, ", ")));
}

OwnConnection take_own_connection(const KafkaTool& tool, std::vector<std::string>& arguments) {
    OwnConnection own;
    const bool takes_file = !tool.config_option.empty() || tool.place == first;
    for (auto at = arguments.begin(); takes_file && at != arguments.end(); ++at) {
        const auto name = option_name(*at);
        const bool is_joined = name.size() < at->size();
        if (names_settings_file(tool, name) && (is_joined || at + 1 != arguments.end())) {
            own.settings_file = is_joined ? at->substr(name.size() + 1) : *(at + 1);
            arguments.erase(at, at + (is_joined ? 1 : 2));
            break;
        }
    }
    own.has_address = has_address(tool, arguments);
    // [ADDRESS] TOPIC RECORDS ACKS SIZE [FILE]
    if (place_for(tool, arguments) == first && own.settings_file.empty() &&
        arguments.size() == (own.has_address ? 6U : 5U)) {
        own.settings_file = arguments.back();
        arguments.pop_back();
    }
    for (std::string_view property : arguments) {
        if (property.starts_with("--")) {
            property.remove_prefix(std::min(option_name(property).size() + 1, property.size()));
        }
        if (property.starts_with(kBootstrapProperty)) {
            own.bootstrap = property.substr(kBootstrapProperty.size());
        }
        own.has_security = own.has_security || property.starts_with("security.protocol=");
    }
    return own;
}

std::vector<std::string> with_bootstrap(const KafkaTool& tool, std::vector<std::string> arguments,
                                        const std::string& bootstrap, const std::string& login) {
    const auto place = place_for(tool, arguments);
    const bool needs_address = !has_address(tool, arguments);
    const auto put = [&](std::ptrdiff_t at, std::vector<std::string> words) {
        arguments.insert(arguments.begin() + at, words.begin(), words.end());
    };
    if (!login.empty() && place == first) {
        put(std::ssize(arguments), {login});
    } else if (!login.empty() && !tool.config_option.empty()) {
        // A subcommand stands in front.
        put(place == after ? std::ssize(arguments) : 0, {std::string(tool.config_option), login});
    }
    switch (needs_address ? place : none) {
        case before:
            put(0, {"--bootstrap-server", bootstrap});
            break;
        case broker_list:
            put(0, {"--broker-list", bootstrap});
            break;
        case after:
            put(std::ssize(arguments), {"--bootstrap-server", bootstrap});
            break;
        case properties: {
            const auto given = std::ranges::find(arguments, "--producer-props");
            const auto property = std::string(kBootstrapProperty) + bootstrap;
            if (given != arguments.end()) {
                put(given - arguments.begin() + 1, {property});
            } else {
                put(std::ssize(arguments), {"--producer-props", property});
            }
            break;
        }
        case first:
            put(0, {bootstrap});
            break;
        case none:
            break;
    }
    return arguments;
}

}  // namespace ballast::cli
