// `ballast doctor`.
#include <fmt/format.h>
#include "common/base/core_dumps.hpp"
#include "common/base/display_width.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/client/broker_access.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/existing/connection_options.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/status/pages.hpp"
#include "coordinator/doctor/examination.hpp"
#include "coordinator/doctor/report.hpp"
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

constexpr Json::ArrayIndex kShownEntries = 5;

std::string finding_lines(const Json::Value& findings, const Terminal& terminal) {
    std::string out;
    for (const auto& finding : findings) {
        const auto& all = finding["subjects"];
        std::vector<std::string> subjects;
        for (Json::ArrayIndex i = 0; i < std::min(all.size(), kShownEntries); ++i) {
            subjects.push_back(printable(all[i].asString()));
        }
        out += fmt::format(
            "  {}: {}{}\n    {}\n    Remedy: {}\n",
            terminal.paint(severity_colour(text_member(finding, "severity")),
                           text_member(finding, "severity") + " " + text_member(finding, "code")),
            join(subjects, ", "),
            all.size() > kShownEntries ? fmt::format(" and {} more", all.size() - kShownEntries)
                                       : "",
            text_member(finding, "reason"), text_member(finding, "remedy"));
    }
    return out;
}

// What could not be read is never shown as 0.
std::string counted_if(const Json::Value& is_complete, Json::ArrayIndex count, const char* noun) {
    return is_complete.asBool() ? counted(count, noun)
           : count == 0         ? fmt::format("an unknown number of {}s", noun)
                                : "at least " + counted(count, noun);
}
Cell may_stop_cell(const Json::Value& node) {
    const auto& blockers = node["blockers"];
    return {node["may_stop"].asString() +
                (blockers.empty() ? "" : " (" + blockers[0]["code"].asString() + ")"),
            blockers.empty() ? Colour::green : Colour::red};
}

Cell known_cell(const Json::Value& value) {
    return {value.asString().empty() ? "unknown" : value.asString()};
}

std::string controller_table(const Json::Value& report, const Terminal& terminal) {
    Table table({{"CONTROLLER"}, {"HOST"}, {"STATE"}, {"VERSION"}, {"ROLE"}, {"MAY-STOP"}});
    for (const auto& node : report["controllers"]) {
        table.add({{node["name"].asString()},
                   known_cell(node["host"]),
                   {node["state"].asString()},
                   known_cell(node["version"]),
                   {node["is_leader"].asBool() ? "leader" : ""},
                   may_stop_cell(node)});
    }
    return report["controllers"].empty() ? "" : "\n" + table.render(terminal);
}

std::string upgrade_summary(const Json::Value& report) {
    const auto target = text_member(report, "upgrade_target");
    const auto runs_target = [&](const Json::Value& node) { return node["version"] == target; };
    if (std::ranges::all_of(report["brokers"], runs_target)) {
        const auto level = kafka::level_of(kafka::release_levels(target), kafka::kMetadataVersion);
        return fmt::format("the brokers run Kafka {}, and the upgrade {}", target,
                           report["features"]["metadata.version"].asInt() >= level
                               ? "is finalized"
                               : "is not finalized yet (`ballast upgrade finalize`)");
    }
    const auto blockers =
        std::ranges::count_if(report["upgrade_blockers"],
                              [](const Json::Value& rule) { return rule["severity"] != "info"; });
    return fmt::format("{} for Kafka {}; Kafka 4 also needs Java 17 and clients from 2.1 on",
                       counted_if(report["complete"]["settings"],
                                  static_cast<Json::ArrayIndex>(blockers), "blocker"),
                       target);
}
std::string broker_table(const Json::Value& report, const Terminal& terminal) {
    Table table({{"BROKER"},
                 {"HOST"},
                 {"RACK"},
                 {"STATE"},
                 {"VERSION"},
                 {"REPLICAS", true},
                 {"LEADERS", true},
                 {"DATA", true},
                 {"CERT-EXPIRES"},
                 {"MAY-STOP"}});
    for (const auto& broker : report["brokers"]) {
        const auto cell = [](const std::string& text) { return Cell{text.empty() ? "-" : text}; };
        const auto member = [&](const char* name) { return cell(broker[name].asString()); };

        table.add(
            {member("name"), member("host"), member("rack"), member("state"),
             known_cell(broker["version"]), member("replicas"), known_cell(broker["leaders"]),
             cell(broker["bytes"].isNull() ? "unknown" : rounded_size(broker["bytes"].asInt64())),
             cell(report["certificates"][broker["name"].asString()].asString().substr(0, 10)),
             may_stop_cell(broker)});
    }
    return table.render(terminal);
}

std::string audited_lag(const Json::Value& group) {
    if (group["lag_known"].asBool()) {
        return group["lag"].isNull() ? "-" : group["lag"].asString();
    }
    return group["lag"].isNull() ? "unknown" : group["lag"].asString() + "+";
}

// The verdict covers the partitions and the quorum, so the audit can know of worse.
std::string health_summary(const Json::Value& report) {
    std::vector<std::string> critical;
    for (const auto& finding : report["findings"]) {
        if (finding["severity"] == "critical") {
            critical.push_back(text_member(finding, "code"));
        }
    }
    const auto verdict = text_member(report["health"], "verdict");
    return critical.empty() ? verdict
                            : fmt::format("critical, see {} below (partitions and quorum: {})",
                                          join(critical, ", "), verdict);
}

std::string lag_table(const Json::Value& groups, const Terminal& terminal) {
    Table table({{"GROUP"}, {"STATE"}, {"MEMBERS", true}, {"LAG", true}});
    for (Json::ArrayIndex i = 0; i < std::min(groups.size(), kShownEntries); ++i) {
        const auto& group = groups[i];
        table.add({{group["name"].asString()},
                   {group["state"].asString()},
                   {group["members"].asString()},
                   {audited_lag(group)}});
    }
    return groups.empty() ? "" : table.render(terminal);
}

std::string doctor_page(const Json::Value& report, const Terminal& terminal) {
    const auto& complete = report["complete"];
    auto out = fmt::format(
        "Cluster {} ({}): {}, {}, {}\n\n{}\nHealth: {}\n", text_member(report, "cluster_id"),
        text_member(report, "quorum"), counted(report["brokers"].size(), "broker"),
        counted_if(complete["topics"], report["topics"].asUInt(), "topic"),
        counted_if(complete["topics"], report["partitions"].asUInt(), "partition"),
        broker_table(report, terminal) + controller_table(report, terminal) +
            (report["features"].empty() ? "" : "\n" + features_line(report)),
        health_summary(report));
    for (const auto& finding : report["health"]["findings"]) {
        out += fmt::format(
            "  {}: {}\n",
            terminal.paint(severity_colour(text_member(finding, "severity")),
                           text_member(finding, "severity") + " " + text_member(finding, "code")),
            text_member(finding, "message"));
    }
    for (const auto& gap : report["unreadable"]) {
        out += fmt::format("  {}: {}\n", terminal.paint(Colour::yellow, "unknown"),
                           printable(gap.asString()));
    }
    out +=
        fmt::format("\nAudit: {} from {} rules\n{}",
                    counted_if(complete["settings"], report["findings"].size(), "finding"),
                    report["rules_checked"].asUInt(), finding_lines(report["findings"], terminal));
    out += "\nRolling restart:\n" +
           plan_page(api::read<api::Plan>(report["roll_plan"]).value_or(api::Plan()), terminal);
    const auto& balance = report["balance"];
    out += balance.isNull()
               ? "\nBalance: no plan is possible in this state\n"
               : fmt::format(
                     "\nBalance: brokers hold {:.0f}% to {:.0f}% of an even share; a rebalance "
                     "would reassign {} and copy {}\n",
                     100 * balance["least"].asDouble(), 100 * balance["most"].asDouble(),
                     counted(balance["partitions_to_move"].asUInt(), "partition"),
                     rounded_size(balance["bytes_to_copy"].asInt64()));
    out += fmt::format(
        "\nConsumer lag: {}{}\n{}",
        counted_if(complete["groups"], report["groups"].size(), "group"),
        report["groups"].size() > kShownEntries ? ", of which these are furthest behind" : "",
        lag_table(report["groups"], terminal));
    return out + fmt::format("\nKRaft and Kafka 4: {}\n{}{}", upgrade_summary(report),
                             finding_lines(report["upgrade_blockers"], terminal),
                             not_checked_lines(report));
}

int doctor_exit_code(const Json::Value& report, const std::string& fail_on) {
    const auto has = [&](const char* severity) {
        const auto is_such = [&](const Json::Value& finding) {
            return finding["severity"] == severity;
        };
        return std::ranges::any_of(report["findings"], is_such) ||
               std::ranges::any_of(report["health"]["findings"], is_such);
    };
    if (has("unknown") || !report["unreadable"].empty()) {
        return kExitUnreachable;
    }
    return has("critical") || (fail_on != "critical" && has("warning")) ||
                   (fail_on == "info" && has("info"))
               ? kExitNo
               : kExitDone;
}

// Without an address or a file, it is the cluster that other commands would use.
Result<coordinator::DirectCluster::Options> doctor_connection(const Reader& read,
                                                              const ClusterChoice& choice,
                                                              Terminal& terminal) {
    coordinator::DirectCluster::Options options{
        .bootstrap = read.text("bootstrap-server").value_or(""),
        .properties = read.text("command-config").value_or(""),
        .controllers = read.text("controllers").value_or("")};
    if (!options.bootstrap.empty() || !options.properties.empty()) {
        return options;
    }
    const auto folder = find_cluster(choice.name, choice.dir);
    if (!folder && choice.dir.empty()) {
        return fail(ErrorKind::invalid,
                    "name a broker with --bootstrap-server HOST:PORT, or select a cluster that has "
                    "a directory on this host with --name");
    }
    if (folder && is_attached(*folder)) {
        TRY(auto attachment, coordinator::read_attachment(*folder));
        attachment.connection.allows_changes = false;
        attachment.connection.controllers =
            read.text("controllers").value_or(attachment.connection.controllers);
        return attachment.connection;
    }
    TRY(const auto chosen, find_nodes_for_client(choice));
    const auto access = broker_access(choice, chosen, OnOpenPort::broker_if_possible);
    if (!access) {
        return fail(ErrorKind::unreachable, access.error().message);
    }
    options.bootstrap = access->bootstrap;
    TRY(options.properties, properties_in_memory(*access));
    terminal.write_error(fmt::format(
        "note: examining the {} listener at {}; for another one, pass a file from `ballast "
        "client-config` with --command-config\n",
        access->settings.empty() ? "plaintext" : "inter-broker", options.bootstrap));
    return options;
}

Result<Json::Value> make_doctor_report(const Reader& read, const ClusterChoice& choice,
                                       Terminal& terminal) {
    const auto rules = coordinator::audit_rules();
    const auto ignored = read.texts("ignore");
    for (const auto& code : ignored) {
        if (std::ranges::count(rules, code, &coordinator::AuditRule::code) == 0) {
            return fail(ErrorKind::invalid, fmt::format("--ignore: '{}' is not an audit rule; use "
                                                        "a code from the report, such as NO_RACKS",
                                                        code));
        }
    }
    TRY(const auto connection, doctor_connection(read, choice, terminal));
    TRY(const auto cluster, coordinator::DirectCluster::open(connection));
    TRY(const auto facts, coordinator::examine(cluster, read.duration("timeout")));
    auto report = coordinator::doctor_report(facts);
    for (const auto& finding : std::exchange(report["findings"], Json::arrayValue)) {
        if (std::ranges::count(ignored, finding["code"].asString()) == 0) {
            report["findings"].append(finding);
        }
    }
    return report;
}

Result<int> run_doctor(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    forbid_core_dumps();
    TRY(const auto report, make_doctor_report(read, choice, terminal));
    print(report, read.output(), doctor_page, terminal);
    return doctor_exit_code(report, read.text("fail-on").value_or("warning"));
}

}  // namespace

std::vector<CommandSpec> doctor_rows() {
    return {
        {.path = "doctor",
         .run = run_doctor,
         .summary = "Examine any Kafka cluster without changing it",
         .text = "Reports versions, health, which nodes may stop, a plan for a rolling restart, "
                 "balance, "
                 "consumer lag, certificate expiry, risky settings, and what blocks a move to "
                 "KRaft or Kafka 4. It works with Kafka 2.8 and later, and needs no agents, no "
                 "coordinator and no Java. Without an address or a file, it examines the current "
                 "cluster, and logs in as its brokers do if that is necessary.\nAny other login "
                 "needs five ACLs: Describe and "
                 "DescribeConfigs on the cluster and on all topics, and Describe on all groups.",
         .options = {bootstrap_option(),
                     client_config_option(),
                     controllers_option(),
                     {.name = "fail-on",
                      .value = choice("SEVERITY", {"info", "warning", "critical"}),
                      .fallback = "warning",
                      .help = "Exit with 1 for findings of at least this severity"},
                     {.name = "ignore",
                      .value = value(ValueKind::text, "CODE"),
                      .help = "Skip this audit rule",
                      .repeatable = true},
                     timeout("10s", "Time limit of each request"),
                     output({"text", "json", "yaml"})},
         .examples = {{"ballast doctor --bootstrap-server kafka-1:9092",
                       "Examine a plaintext cluster"},
                      {"ballast doctor --command-config client.properties -o json",
                       "Check a secured cluster in CI"}},
         .exit_codes = {{0, "there is no finding as severe as --fail-on"},
                        {1, "there is such a finding"},
                        {3, "the connection failed, or a part of the cluster could not be read"}}}};
}

}  // namespace ballast::cli
