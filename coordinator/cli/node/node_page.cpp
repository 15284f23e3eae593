#include "coordinator/cli/node/node_page.hpp"

#include <fmt/format.h>
#include <string.h>

#include <algorithm>

#include "common/base/display_width.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/status/status_output.hpp"

namespace ballast::cli {
namespace {

using agent_api::NodeReport;

std::string with_age(WallTime since, WallTime now) {
    return since == WallTime{}
               ? "-"
               : fmt::format("{} ({} ago)", to_rfc3339(since), age_in_words(since, now));
}

// Label and value, one a line; empty values are left out.
class Facts {
  public:
    void add(std::string_view label, const std::string& value) {
        if (!value.empty()) {
            text_ += fmt::format("  {:<12}  {}\n", label, printable(value));
        }
    }
    const std::string& text() const { return text_; }

  private:
    std::string text_;
};

std::string head(const NodeStatus& status, const NodeReport& report, const Terminal& terminal,
                 WallTime now) {
    const Colour colour = state_colour(status.state, status.ready);
    std::string out = fmt::format("{}  {}", terminal.paint(Colour::bold, status.name),
                                  terminal.paint(colour, printable(status.state)));
    out += status.code.empty() ? "" : "  " + terminal.paint(colour, printable(status.code));
    out += status.reason.empty() ? "" : "  " + printable(status.reason);
    const std::string age = age_in_words(parse_rfc3339(status.since).value_or(WallTime{}), now);
    out += age.empty() ? "\n" : fmt::format(" ({})\n", age);
    if (!report.next_step.empty()) {
        out += fmt::format("next: {}\n", printable(report.next_step));
    }
    return out;
}

std::string jvm_text(const NodeReport& report) {
    if (report.pid == 0) {
        return "not running";
    }
    std::string out = fmt::format("pid {}", report.pid);
    out += report.heap_bytes > 0 ? ", heap " + format_size(report.heap_bytes) : "";
    return report.rss_bytes > 0 ? out + ", resident " + rounded_size(report.rss_bytes) : out;
}

std::string recovery_text(const agent_api::Recovery& recovery) {
    std::string out = fmt::format("{} of {} logs", recovery.done, recovery.total);
    if (recovery.total > 0) {
        out += fmt::format(" ({} %)", recovery.done * 100 / recovery.total);
    }
    if (recovery.left) {
        out += ", about " + format_duration(*recovery.left) + " left";
    }
    return out;
}

// "3 under-replicated": nothing of what is not known.
void add_count(std::string& out, std::optional<std::int64_t> count, std::string_view what) {
    if (count) {
        out += fmt::format(", {} {}", *count, what);
    }
}

std::string broker_text(const agent_api::BrokerFigures& broker) {
    std::string out = broker.state.empty() ? "state unknown" : broker.state;
    out += broker.controller.value_or(false) ? ", controller" : "";
    add_count(out, broker.under_replicated, "under-replicated");
    add_count(out, broker.under_min_isr, "under min ISR");
    add_count(out, broker.offline_log_dirs, "log dirs offline");
    if (broker.request_handler_idle) {
        out += fmt::format(", request handlers {:.0f} % idle", 100 * *broker.request_handler_idle);
    }
    return out;
}

std::string zookeeper_text(const zookeeper::ServerStatus& server) {
    std::string out(to_string(server.mode));
    add_count(out, server.synced_followers, "synced followers");
    add_count(out, server.connections, "connections");
    add_count(out, server.outstanding, "outstanding requests");
    return out;
}

std::string gc_text(const agent_api::GcFigures& gc) {
    return fmt::format("{} pauses, {} ms in the last {} s", gc.pauses, gc.time.count(),
                       gc.span.count());
}

std::string certificate_text(WallTime expires, WallTime now) {
    const auto days = std::chrono::floor<std::chrono::days>(expires - now).count();
    return days < 0 ? fmt::format("EXPIRED on {}", to_rfc3339(expires))
                    : fmt::format("expires {} (in {} days)", to_rfc3339(expires), days);
}

std::string join_known(std::initializer_list<std::pair<const char*, std::string>> parts) {
    std::string out;
    for (const auto& [name, value] : parts) {
        if (!value.empty()) {
            out += fmt::format("{}{} {}", out.empty() ? "" : ", ", name, value);
        }
    }
    return out;
}

std::string facts(const NodeIdentity& node, const NodeStatus& status, const NodeReport& report,
                  WallTime now) {
    Facts out;
    out.add("node", fmt::format("{} {} of {}, {}", to_string(node.role), node.id, node.cluster,
                                node.address));
    if (!status.known()) {
        // Nothing more is known, and nothing is not "none".
        out.add("JVM", status.pid == 0 ? "" : fmt::format("pid {}", status.pid));
        return out.text();
    }
    out.add("since", with_age(report.since, now));
    out.add("desired", report.run_wanted() ? "running" : "stopped");
    if (const auto& hold = report.on_hold) {
        out.add("on hold",
                fmt::format("by {} since {}{}{}", or_dash(hold->by), with_age(hold->since, now),
                            hold->reason.empty() ? "" : ": ", hold->reason));
    }
    out.add("recovery", report.recovery ? recovery_text(*report.recovery) : "");
    out.add("broker", report.broker ? broker_text(*report.broker) : "");
    out.add("ensemble", report.zookeeper ? zookeeper_text(*report.zookeeper) : "");
    out.add("JVM", jvm_text(report));
    out.add("GC", report.gc ? gc_text(*report.gc) : "");
    out.add("agent", fmt::format("pid {}", report.agent_pid));
    out.add("restarts", fmt::format("{}", report.restarts));
    const auto clean = report.exits.empty() ? std::nullopt : report.exits.back().clean;
    out.add("clean stop", clean ? (*clean ? "yes, verified" : "no") : "");
    out.add("revision", report.config_revision);
    const auto& versions = report.versions;
    const auto protocol = versions.init_protocol;
    out.add("versions",
            join_known({{"agent", versions.agent},
                        {node.role == Role::kafka ? "Kafka" : "ZooKeeper", versions.program},
                        {"Java", versions.java},
                        {"init protocol", protocol ? std::to_string(*protocol) : ""}}));
    out.add("certificate",
            report.certificate_expires ? certificate_text(*report.certificate_expires, now) : "");
    return out.text();
}

std::string warnings(const NodeReport& report, const Terminal& terminal, WallTime now) {
    std::string out;
    const auto add = [&](const auto& finding, const std::string& text) {
        out += fmt::format("  {}  {}\n", terminal.paint(Colour::yellow, printable(finding.code)),
                           text);
        out += finding.next_step.empty() ? "" : "    next: " + printable(finding.next_step) + '\n';
    };
    if (const auto& held = report.next_start) {
        add(*held, "the next start would be blocked: " + printable(held->reason));
    }
    for (const auto& [finding, since] : report.conditions) {
        const std::string age = age_in_words(since, now);
        add(finding, printable(finding.reason) + (age.empty() ? "" : " (" + age + ")"));
    }
    return out;
}

std::string probes(const agent_api::Probes& probes, const Terminal& terminal) {
    std::string out;
    for (const auto& [name, probe] :
         {std::pair("startup", probes.startup), std::pair("live", probes.live),
          std::pair("ready", probes.ready)}) {
        const std::string answer =
            probe.ok ? terminal.paint(Colour::green, "ok") : terminal.paint(Colour::yellow, "no");
        out += fmt::format("  {:<7}  {}{}\n", name, answer,
                           probe.ok || probe.reason.empty() ? "" : ": " + printable(probe.reason));
    }
    return out;
}

std::string disks(const NodeReport& report, const Terminal& terminal) {
    Table table({{.title = "PATH"},
                 {.title = "FREE", .right = true},
                 {.title = "TOTAL", .right = true},
                 {.title = "NEEDED", .right = true}});
    for (const auto& disk : report.disks) {
        const Colour colour =
            disk.free_bytes < disk.needed_free_bytes ? Colour::red : Colour::plain;
        table.add({{disk.path},
                   {rounded_size(disk.free_bytes), colour},
                   {rounded_size(disk.total_bytes)},
                   {rounded_size(disk.needed_free_bytes)}});
    }
    std::string out = report.disks.empty() ? "" : table.render(terminal);
    for (const auto& disk : report.disks) {
        if (!disk.write_error.empty()) {
            out +=
                terminal.paint(Colour::red, printable(disk.path + ": " + disk.write_error)) + '\n';
        }
    }
    return out;
}

std::string history(const NodeReport& report, const Terminal& terminal) {
    Table table({{.title = "TIME"},
                 {.title = "FROM"},
                 {.title = "TO"},
                 {.title = "CODE"},
                 {.title = "REASON"}});
    for (const auto& change : report.transitions) {
        table.add({{to_rfc3339(change.at, true)},
                   {or_dash(change.from)},
                   {or_dash(change.to), state_colour(change.to, change.to == node_state::kServing)},
                   {or_dash(change.code)},
                   {change.reason}});
    }
    return report.transitions.empty() ? "" : table.render(terminal);
}

std::string end_text(const agent_api::JvmExit& exit) {
    if (exit.signal == 0) {
        return fmt::format("exit {}", exit.exit_code);
    }
    const char* name = ::sigabbrev_np(exit.signal);
    return name == nullptr ? fmt::format("signal {}", exit.signal) : fmt::format("SIG{}", name);
}

std::string ends(const NodeReport& report, const Terminal& terminal) {
    Table table({{.title = "TIME"},
                 {.title = "PID", .right = true},
                 {.title = "EXIT"},
                 {.title = "REQUESTED"},
                 {.title = "CLEAN"},
                 {.title = "CODE"},
                 {.title = "CAUSE"}});
    for (const auto& exit : report.exits) {
        table.add({{to_rfc3339(exit.at)},
                   {fmt::format("{}", exit.pid)},
                   {end_text(exit)},
                   {exit.asked ? "yes" : "no"},
                   {!exit.clean   ? "-"
                    : *exit.clean ? "yes"
                                  : "no"},
                   {or_dash(exit.code), exit.code.empty() ? Colour::plain : Colour::red},
                   {exit.cause}});
    }
    return report.exits.empty() ? "" : table.render(terminal);
}

std::string section(const Terminal& terminal, std::string_view title, const std::string& text) {
    return text.empty()
               ? ""
               : fmt::format("\n{}\n{}", terminal.paint(Colour::bold, std::string(title)), text);
}

}  // namespace

std::string node_page(const NodeIdentity& node, const NodeStatus& status, const NodeReport& report,
                      const Terminal& terminal, WallTime now) {
    std::string out = head(status, report, terminal, now) + '\n' + facts(node, status, report, now);
    out += section(terminal, "Warnings", warnings(report, terminal, now));
    out += section(terminal, "Probes", report.probes ? probes(*report.probes, terminal) : "");
    out += section(terminal, "Disks", disks(report, terminal));
    out += section(terminal, "State changes", history(report, terminal));
    return out + section(terminal, "JVM exits", ends(report, terminal));
}

}  // namespace ballast::cli
