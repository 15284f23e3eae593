#include "agent/metrics/agent_metrics.hpp"

#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>

#include "agent/node/state_machine.hpp"
#include "common/base/process_identity.hpp"

namespace ballast::agent {
namespace {

using Labels = prometheus::Labels;

// Both are made anew for each answer, from values that somebody else keeps.
void add(prometheus::Registry& registry, const std::string& name, const std::string& help,
         const std::vector<std::pair<Labels, double>>& values) {
    auto& family = prometheus::BuildGauge().Name(name).Help(help).Register(registry);
    for (const auto& [labels, value] : values) {
        family.Add(labels).Set(value);
    }
}

void add_counter(prometheus::Registry& registry, const std::string& name, const std::string& help,
                 const std::vector<std::pair<Labels, std::uint64_t>>& values) {
    auto& family = prometheus::BuildCounter().Name(name).Help(help).Register(registry);
    for (const auto& [labels, value] : values) {
        family.Add(labels).Increment(static_cast<double>(value));
    }
}

double seconds(WallTime time) {
    return std::chrono::duration<double>(time.time_since_epoch()).count();
}

std::vector<std::pair<Labels, double>> states(const std::string& current) {
    std::vector<std::pair<Labels, double>> out;
    for (std::size_t i = 0; i < kStateCount; ++i) {
        const std::string state(to_string(static_cast<State>(i)));
        out.push_back({{{"state", state}}, state == current ? 1.0 : 0.0});
    }
    return out;
}

void add_node(prometheus::Registry& now, const MetricsInput& input) {
    const auto& report = input.report;
    add(now, "ballast_agent_info", "Information about the agent and its node; always 1",
        {{{{"version", report.versions.agent},
           {"node", report.name},
           {"role", report.role},
           {"cluster", report.cluster}},
          1}});
    add(now, "ballast_node_state", "1 for the current state of the node", states(report.state));
    add(now, "ballast_node_ready", "1 while the node is ready to serve clients",
        {{{}, report.ready ? 1.0 : 0.0}});
    add(now, "ballast_node_on_hold", "1 while the node is on hold",
        {{{}, report.on_hold ? 1.0 : 0.0}});
    add(now, "ballast_node_since_seconds",
        "Time when the node entered its current state, in Unix seconds",
        {{{}, seconds(report.since)}});
    add_counter(now, "ballast_node_restarts_total",
                "Restarts after an unexpected JVM exit, over the lifetime of the node",
                {{{}, report.restarts}});
    std::vector<std::pair<Labels, double>> conditions;
    if (!report.code.empty()) {
        conditions.push_back({{{"code", report.code}}, 1});
    }
    for (const auto& condition : report.conditions) {
        if (condition.finding.code != report.code) {
            conditions.push_back({{{"code", condition.finding.code}}, 1});
        }
    }
    add(now, "ballast_node_condition", "1 for each condition that the node currently reports",
        conditions);
}

void add_machine(prometheus::Registry& now, const MetricsInput& input) {
    std::vector<std::pair<Labels, double>> free;
    std::int64_t needed = 0;
    for (const auto& disk : input.report.disks) {
        needed = disk.needed_free_bytes;
        if (disk.free_bytes >= 0) {
            free.push_back({{{"path", disk.path}}, static_cast<double>(disk.free_bytes)});
        }
    }
    add(now, "ballast_disk_free_bytes", "Free space in the node's directories", free);
    add(now, "ballast_disk_needed_free_bytes",
        "Free space that the node requires in order to start", {{{}, static_cast<double>(needed)}});
    add(now, "ballast_agent_resident_bytes", "Resident memory of the agent",
        {{{}, static_cast<double>(resident_bytes(input.report.agent_pid))}});
    add(now, "ballast_jvm_resident_bytes", "Resident memory of the JVM; 0 if no JVM is running",
        {{{}, static_cast<double>(input.report.rss_bytes)}});
    std::vector<std::pair<Labels, std::uint64_t>> dropped;
    for (const auto& [log, entries] : input.log_dropped) {
        dropped.push_back({{{"log", log}}, entries});
    }
    add_counter(now, "ballast_log_dropped_total",
                "Entries that could not be written to the node's log files, usually because the "
                "disk is full",
                dropped);
    if (input.report.certificate_expires) {
        add(now, "ballast_certificate_expires_seconds",
            "Expiry time of the node's own certificate, in Unix seconds",
            {{{}, seconds(*input.report.certificate_expires)}});
    }
    std::vector<std::pair<Labels, double>> expiries;
    for (const auto& [listener, expires] : input.listener_certificates) {
        expiries.push_back({{{"listener", listener}}, seconds(expires)});
    }
    add(now, "ballast_listener_certificate_expires_seconds",
        "Expiry time of the certificate chain that a TLS listener presents, in Unix seconds",
        expiries);
    if (input.report.recovery) {
        add(now, "ballast_recovery_logs_done",
            "Logs that the broker has loaded during log recovery",
            {{{}, static_cast<double>(input.report.recovery->done)}});
        add(now, "ballast_recovery_logs",
            "Total logs that the broker must load during log recovery",
            {{{}, static_cast<double>(input.report.recovery->total)}});
    }
}

}  // namespace

struct AgentMetrics::Families {
    prometheus::Registry registry;
    prometheus::Family<prometheus::Counter>& exits =
        prometheus::BuildCounter()
            .Name("ballast_jvm_exits_total")
            .Help(
                "JVM exits by the condition that explains them; the code is none for a clean "
                "shutdown")
            .Register(registry);
    prometheus::Family<prometheus::Counter>& commands =
        prometheus::BuildCounter()
            .Name("ballast_agent_commands_total")
            .Help("Commands that the agent received, by outcome")
            .Register(registry);
    prometheus::Family<prometheus::Counter>& entries = prometheus::BuildCounter()
                                                           .Name("ballast_log_entries_total")
                                                           .Help("Entries that the JVM has logged")
                                                           .Register(registry);
    prometheus::Histogram& lateness =
        prometheus::BuildHistogram()
            .Name("ballast_agent_loop_lateness_seconds")
            .Help("Delay of the agent's event loop, sampled once per second")
            .Register(registry)
            .Add({}, prometheus::Histogram::BucketBoundaries{0.001, 0.005, 0.02, 0.1, 0.5, 2, 10});
};

// The levels are there from the beginning: a rate sees the first ERROR, too.
AgentMetrics::AgentMetrics() : families_(std::make_unique<Families>()) {
    for (const auto level : {LogLevel::trace, LogLevel::debug, LogLevel::info, LogLevel::warn,
                             LogLevel::error, LogLevel::fatal}) {
        families_->entries.Add({{"level", std::string(to_string(level))}});
    }
}
AgentMetrics::~AgentMetrics() = default;

void AgentMetrics::count_exit(const std::string& code) {
    families_->exits.Add({{"code", code.empty() ? "none" : code}}).Increment();
}

void AgentMetrics::count_command(std::string_view verb, const std::string& result) {
    families_->commands.Add({{"verb", std::string(verb)}, {"result", result}}).Increment();
}

void AgentMetrics::count_entry(LogLevel level) {
    families_->entries.Add({{"level", std::string(to_string(level))}}).Increment();
}

void AgentMetrics::observe_lateness(std::chrono::milliseconds late) {
    families_->lateness.Observe(std::chrono::duration<double>(late).count());
}

std::string AgentMetrics::text(const MetricsInput& input) const {
    prometheus::Registry now;
    add_node(now, input);
    add_machine(now, input);
    auto families = now.Collect();
    for (auto& family : families_->registry.Collect()) {
        families.push_back(std::move(family));
    }
    return prometheus::TextSerializer().Serialize(families);
}

}  // namespace ballast::agent
