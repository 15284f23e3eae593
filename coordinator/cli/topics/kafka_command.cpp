// `ballast kafka TOOL`: becomes the tool, so that terminal, signals and exit code are its own.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <iterator>
#include <system_error>

#include "common/base/files.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"
#include "common/net/address.hpp"
#include "coordinator/cli/client/bootstrap.hpp"
#include "coordinator/cli/client/broker_access.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/cluster_status.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/topics/java_launch.hpp"
#include "coordinator/cli/topics/kafka_tools.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/kafka_home.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/cluster_site.hpp"

namespace ballast::cli {
namespace {

namespace fs = std::filesystem;

// A file's name; it outlives exec, and nobody else reads it.
Result<std::string> in_memory(const char* name, std::string_view text) {
    TRY(const int file, write_in_memory(name, text));
    return path_of_descriptor(file);
}

// Tools tell their warnings on standard error, as with Kafka's own config/tools-log4j.properties,
// which not every distribution has.
std::string log_option(const fs::path& kafka_home) {
    std::error_code error;
    const auto file = kafka_home / "config" / "tools-log4j.properties";
    if (fs::is_regular_file(file, error)) {
        return "-Dlog4j.configuration=file:" + file.string();
    }
    const auto newer = kafka_home / "config" / "tools-log4j2.yaml";
    if (fs::is_regular_file(newer, error)) {
        return "-Dlog4j2.configurationFile=" + newer.string();
    }
    if (!kafka_version_in(kafka_home).starts_with("3.")) {
        // Log4j 2 knows a file by its extension, which ours lacks, and without a file it writes to
        // standard output, among a consumer's records. Its simple logger uses standard error.
        return std::string(kSimpleLogger) + " -Dorg.apache.logging.log4j.simplelog.level=WARN";
    }
    constexpr std::string_view kSettings =
        "log4j.rootLogger=WARN, stderr\n"
        "log4j.appender.stderr=org.apache.log4j.ConsoleAppender\n"
        "log4j.appender.stderr.layout=org.apache.log4j.PatternLayout\n"
        "log4j.appender.stderr.layout.ConversionPattern=[%d] %p %m (%c)%n\n"
        "log4j.appender.stderr.Target=System.err\n";
    const auto settings = in_memory("tools-log4j", kSettings);
    return settings ? "-Dlog4j.configuration=file:" + *settings : std::string();
}

// The brokers' jars, and of the tools' folder those that are not among them: two loggers would
// complain of each other. Errors: not_found.
Result<std::string> class_path(const fs::path& kafka_home) {
    const auto libs = kafka_home / "libs";
    std::string path = (libs / "*").string();
    bool has_tools = false;
    for (const auto& folder : {libs, kafka_home / "tools-libs"}) {
        std::error_code error;
        for (const auto& jar : fs::directory_iterator(folder, error)) {
            const auto name = jar.path().filename();
            constexpr std::string_view kTools = "kafka-tools-";  // and kafka-tools-api-...
            has_tools = has_tools || (name.string().starts_with(kTools) &&
                                      is_digit(name.string()[kTools.size()]));
            std::error_code absent;
            if (folder != libs && !fs::exists(libs / name, absent)) {
                path += ":" + jar.path().string();
            }
        }
    }
    if (!has_tools) {
        return fail(ErrorKind::not_found,
                    fmt::format("{} has no kafka-tools jar; run `./quickstart --kafka {} --no-up` "
                                "to download the Kafka tools",
                                kafka_home.string(), kafka_version_in(kafka_home)));
    }
    return path;
}

// Of the version that the cluster runs by now, or else of its first.
fs::path present_kafka_home(const ClusterFolder& folder, const NodeIdentity& node) {
    const auto document = read_cluster_document(folder);
    const auto folders = user_folders();
    const auto home =
        document && folders
            ? find_kafka_home(document->kafka.version,
                              {.flag = {}, .recorded = node.kafka_home, .cache = folders->cache})
            : fail(ErrorKind::not_found, "");
    return home.value_or(node.kafka_home);
}

// For client settings without an address: the listener that speaks their protocol, else 9092.
std::string listener_for_settings(const ChosenNodes& cluster,
                                  std::map<std::string, std::string>& settings) {
    const auto document = read_cluster_document(cluster.folder).value_or(document::Document{});
    const auto protocol = to_upper(trim(settings["security.protocol"]));
    const auto mechanism = protocol.starts_with("SASL") ? trim(settings["sasl.mechanism"]) : "";
    const auto& listeners = document.kafka.listeners;
    const auto found = std::ranges::find_if(listeners, [&](const document::Listener& listener) {
        return security_protocol(listener) == protocol &&
               std::ranges::any_of(by_authentication(listener), [&](const document::Listener& way) {
                   return sasl_mechanism(way) == mechanism;
               });
    });
    std::vector<std::string> brokers;
    for (const auto& node : cluster.nodes) {
        if (node.role == Role::kafka && found != listeners.end() && protocol != "PLAINTEXT") {
            if (const auto told = advertised_endpoint(*found, node.address, node.id)) {
                brokers.push_back(with_port(told->host, told->port));
            }
        }
    }
    return brokers.empty() ? bootstrap_of(cluster.nodes) : join(brokers, ",");
}

// Ballast's own credentials are used only where the user names neither an address nor any of
// theirs.
Result<std::vector<std::string>> connected_arguments(const KafkaTool& tool,
                                                     std::vector<std::string> arguments,
                                                     const ClusterChoice& choice,
                                                     const ChosenNodes& cluster) {
    if (tool.place == BootstrapPlace::none) {
        return arguments;
    }
    auto own = take_own_connection(tool, arguments);
    if (own.settings_file.empty() && own.bootstrap.empty() && !own.has_address &&
        !own.has_security) {
        TRY(const auto access, broker_access(choice, cluster));
        TRY(const auto login, properties_in_memory(access));
        return with_bootstrap(tool, std::move(arguments), access.bootstrap, login);
    }
    std::map<std::string, std::string> settings;
    if (!own.settings_file.empty()) {
        TRY(const auto text, read_file(own.settings_file));
        settings = parse_properties(text);
        // A pipe, as of <(ballast client-config ...), can be read only once.
        if (std::error_code error; !fs::is_regular_file(own.settings_file, error)) {
            TRY(own.settings_file, in_memory("client", text));
        }
    }
    auto bootstrap =
        own.bootstrap.empty() ? std::string(trim(settings["bootstrap.servers"])) : own.bootstrap;
    if (bootstrap.empty()) {
        bootstrap = listener_for_settings(cluster, settings);
    }
    return with_bootstrap(tool, std::move(arguments), bootstrap, own.settings_file);
}

Result<std::vector<std::string>> command_line(const Reader& read, const ClusterChoice& choice) {
    const auto& words = read.all_arguments();
    TRY(const auto* const listed, find_tool(words.front()));
    TRY(const auto cluster, find_nodes_for_client(choice));
    if (is_attached(cluster.folder)) {
        return fail(
            ErrorKind::refused,
            fmt::format(
                "Ballast has no Kafka installation for an attached cluster; run kafka-{}.sh from "
                "your own, with the address and the client file that you gave to `ballast attach`",
                listed->name),
            "NEEDS_AGENTS");
    }
    if (std::ranges::find(cluster.nodes, Role::kafka, &NodeIdentity::role) == cluster.nodes.end()) {
        return fail(ErrorKind::not_found, "the cluster has no brokers yet; " +
                                              remedy(cluster.folder, Remedy::create_nodes));
    }
    const auto& node = cluster.nodes.front();
    TRY(const auto java, find_java({.flag = {}, .document = {}, .recorded = node.java_home}));
    const auto kafka_home = present_kafka_home(cluster.folder, node);
    TRY(const auto path, class_path(kafka_home));
    std::vector<std::string> argv{(java.home / "bin" / "java").string()};
    add_java_options(argv, "KAFKA_HEAP_OPTS", "-Xmx256m");
    add_java_options(argv, "KAFKA_JVM_PERFORMANCE_OPTS",
                     "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");
    add_java_options(argv, "KAFKA_LOG4J_OPTS", log_option(kafka_home));
    add_java_options(argv, "KAFKA_OPTS", "");
    TRY(const auto tool, tool_in_version(*listed, kafka_version_in(kafka_home)));
    argv.insert(argv.end(), {"-cp", path, std::string(tool.main_class)});
    TRY(const auto arguments,
        connected_arguments(tool, {words.begin() + 1, words.end()}, choice, cluster));
    argv.insert(argv.end(), arguments.begin(), arguments.end());
    return argv;
}

// Returns only where the tool cannot be run.
Result<int> run_kafka_tool(const Reader& read, const ClusterChoice& choice,
                           Terminal& /*terminal*/) {
    TRY(auto words, command_line(read, choice));
    const auto argv = to_argv(words);
    std::signal(SIGPIPE, SIG_DFL);
    ::execv(argv.front(), argv.data());
    return fail(ErrorKind::io,
                fmt::format("{}: {}", words.front(), std::generic_category().message(errno)));
}

CommandSpec kafka_spec() {
    auto tool = value(ValueKind::text, "TOOL");
    std::ranges::transform(kafka_tools(), std::back_inserter(tool.choices), &KafkaTool::name);
    return {
        .path = "kafka",
        .run = run_kafka_tool,
        .summary = "Run one of Kafka's command-line tools",
        .text =
            "Runs kafka-TOOL.sh with the cluster's Kafka and Java installations. Ballast adds "
            "--bootstrap-server unless you give it, and authenticates if the cluster requires "
            "that. Everything after TOOL is passed to the tool, and the command exits with the "
            "tool's exit code. KAFKA_OPTS, KAFKA_HEAP_OPTS and KAFKA_LOG4J_OPTS are honored.\nWith "
            "your own --command-config (or --producer.config, --consumer.config), the tool "
            "authenticates as that file says and connects to its bootstrap.servers.\nTools that "
            "start, stop or format servers are refused, because Ballast does that itself.",
        .arguments = {{.value = std::move(tool),
                       .help = "A tool such as topics, console-consumer or acls"},
                      {.value = value(ValueKind::anything, "ARGUMENT"),
                       .help = "The tool's own options; see `ballast kafka topics --help`",
                       .required = false,
                       .many = true}},
        .examples = {{"ballast kafka topics --list", ""},
                     {"ballast kafka console-consumer --topic orders --from-beginning", ""},
                     {"ballast --name demo kafka configs --describe --entity-type brokers",
                      "Ballast's options go before the tool's name"}},
        .exit_codes = {{0, "the tool succeeded"},
                       {1,
                        "the tool failed, Java is missing, or this Kafka version lacks the tool"},
                       {4, "refused: use the Ballast command that the error names"}},
        .passes_on = true};
}

}  // namespace

std::vector<CommandSpec> kafka_rows() {
    return {kafka_spec()};
}

}  // namespace ballast::cli
