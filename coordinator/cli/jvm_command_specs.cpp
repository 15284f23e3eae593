// The rows of the command table for what looks into the JVMs.
#include "coordinator/cli/frame/command_specs.hpp"

namespace ballast::cli {
namespace {

ArgumentSpec optional_text(std::string_view placeholder, std::string_view help) {
    return {.value = value(ValueKind::text, placeholder), .help = help, .required = false};
}

ArgumentSpec maybe_node(std::string_view help) {
    return {.value = value(ValueKind::maybe_node, "NODE"), .help = help, .required = false};
}

CommandSpec log_level() {
    return {
        .path = "log-level",
        .summary = "Show or change the log levels of running brokers",
        .text =
            "Without LEVEL, the command shows the logger and the loggers below it. With LEVEL, it "
            "changes the level immediately, and the change lasts until the broker restarts. LEVEL "
            "is TRACE, DEBUG, INFO, WARN, ERROR, FATAL, or DEFAULT to inherit the level of the "
            "parent logger. If the broker has no logger with exactly that name, all loggers below "
            "that name are changed.",
        .arguments = {maybe_node("Broker, such as kafka-0 (default: all brokers)"),
                      optional_text("LOGGER", "Logger name, such as kafka.controller or root"),
                      optional_text("LEVEL", "New log level")},
        .options = {output({"table", "json", "yaml"})},
        .examples = {{"ballast log-level kafka-0", "List all loggers of one broker"},
                     {"ballast log-level kafka.controller DEBUG", "Change a level on all brokers"},
                     {"ballast log-level kafka-0 kafka.request.logger DEFAULT",
                      "Restore the inherited level"}},
        .exit_codes = {{0, "the levels were printed or changed"},
                       {1, "the node or logger does not exist"},
                       {3, "an agent or its broker did not respond"},
                       {4, "the node is not a broker, or the broker rejected the change"}}};
}

CommandSpec metrics() {
    return {
        .path = "metrics",
        .summary = "Print the Prometheus metrics of nodes",
        .text =
            "The command prints the samples from each node's /metrics endpoint, sorted by name and "
            "with their help text. They cover Kafka or ZooKeeper, the JVM and the agent. Without "
            "NODE, it queries all nodes and prefixes each sample with its node.",
        .arguments = {any_nodes()},
        .options = {{.name = "grep",
                     .value = value(ValueKind::text, "RE"),
                     .help = "Show only samples whose line matches this Perl regular expression"},
                    output({"text", "json", "yaml"})},
        .examples = {{"ballast metrics kafka-0", "Print all metrics of one broker"},
                     {"ballast metrics --grep 'underminisr|offline'",
                      "Compare metrics across brokers"},
                     {"ballast metrics kafka-0 --grep 'topic=\"orders\"'",
                      "Print the metrics of one topic"}},
        .exit_codes = {{0, "the result was printed"},
                       {1, "the node does not exist, or no sample matches"},
                       {3,
                        "an agent did not respond, or no sample matches and some JVM metrics are "
                        "unavailable"}}};
}

CommandSpec metrics_check() {
    return {.path = "metrics check",
            .summary = "Test a jmx_exporter rule file against a node",
            .text =
                "The command reports which metrics the file would export on the node, which rules "
                "never match, and how long each rule takes. Errors in the file are reported with "
                "their line and key. Nothing is changed: the nodes keep using the rules that "
                "`metrics:` in the cluster configuration names.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "Configuration file in the jmx_exporter format"}},
            .options = {{.name = "node",
                         .value = value(ValueKind::node, "NODE"),
                         .help = "Node whose JVM the rules are tested against",
                         .required = true},
                        output({"text", "json", "yaml"})},
            .examples = {{"ballast metrics check rules.yml --node kafka-0",
                          "Test the rules against a broker"},
                         {"ballast metrics check rules.yml --node zookeeper-1 -o json",
                          "Print all statistics for each rule"}},
            .exit_codes = {{0, "the rule file is valid"},
                           {1, "the file is invalid, or its rules produce invalid metrics"},
                           {3, "the agent did not respond, or the JVM is not running"},
                           {5, "the JVM did not respond in time"}}};
}

CommandSpec jmx() {
    return {.path = "jmx",
            .summary = "Read JMX MBeans from the nodes' JVMs",
            .text =
                "The command lists the MBeans that match PATTERN. If only one MBean on a node "
                "matches, it shows that MBean's attributes with their types and values. With ATTR, "
                "it shows those attributes for every matching MBean. Nothing is loaded into the "
                "JVM, and no JMX port is opened.",
            .arguments = {maybe_node("Node, such as kafka-0 or zookeeper-1 (default: all nodes)"),
                          optional_text("PATTERN",
                                        "Object name like domain:key=value, with * and ? as "
                                        "wildcards (default: all MBeans)"),
                          {.value = value(ValueKind::text, "ATTR"),
                           .help = "Attributes to read",
                           .required = false,
                           .many = true}},
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast jmx kafka-0 'kafka.server:*'", "List the MBeans of a domain"},
                         {"ballast jmx kafka-0 java.lang:type=Memory",
                          "Show all attributes of one MBean"},
                         {"ballast jmx 'kafka.server:type=ReplicaManager,name=*' Value",
                          "Read an attribute on all brokers"}},
            .exit_codes = {{0, "the result was printed"},
                           {1, "the node, MBean or attribute does not exist"},
                           {3, "an agent did not respond, or a JVM is not running"},
                           {4, "an agent has too many concurrent JMX requests"},
                           {5, "a JVM did not respond in time"}}};
}

}  // namespace

std::vector<CommandSpec> jvm_commands() {
    return {metrics(), metrics_check(), jmx(), log_level()};
}

}  // namespace ballast::cli
