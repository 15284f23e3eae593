#include "coordinator/cli/up/start_plan.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace ballast::cli {
namespace {

bool is_up(const NodeFacts& node) {
    return node.init.state != InitFact::State::none || node.orphan || node.report;
}

void plan_document(const ClusterFacts& facts, const document::Document& wanted, StartPlan& plan) {
    if (!facts.document) {
        return;
    }
    const auto differences = document::differences(*facts.document, wanted);
    if (differences.empty()) {
        return;
    }
    const auto running = std::ranges::find_if(facts.nodes, is_up);
    if (running != facts.nodes.end()) {
        plan.blockers.push_back(
            fmt::format("the cluster is running with a different configuration ({} is up): use "
                        "`ballast apply` for changes that can be made online, run `ballast down` "
                        "first for the others, or omit these changes:",
                        running->name));
        for (const auto& difference : differences) {
            plan.blockers.push_back("  " + difference);
        }
        return;
    }
    for (const auto& problem :
         document::forbidden_changes(*facts.document, wanted, facts.upgrade.is_finalized)) {
        plan.blockers.push_back(document::to_string(problem));
    }
    plan.blockers.insert(plan.blockers.end(), facts.upgrade.refusals.begin(),
                         facts.upgrade.refusals.end());
    plan.notes = facts.upgrade.notes;
    plan.differences = differences;
}

void plan_missing_ca(const ClusterFacts& facts, StartPlan& plan) {
    if (std::ranges::any_of(facts.nodes, is_up)) {
        plan.blockers.emplace_back(
            "pki/ca.crt is missing in the cluster directory, and the running nodes trust no other "
            "CA: restore it with `ballast restore FILE --only pki`, or run `ballast down` and then "
            "`ballast up` to create a new CA");
    } else if (facts.record && facts.record->born) {
        plan.irreversible =
            "pki/ca.crt is missing, so a new CA is created. Clients that use TLS then need its "
            "certificate, and users with certificates need `ballast user rotate`. To keep the old "
            "CA, run `ballast restore FILE --only pki` first.";
    }
}

// `up` stores a file only when it starts a node.
void refuse_ignored_declarations(const ClusterFacts& facts, const document::Declarations& wanted,
                                 StartPlan& plan) {
    const auto changes = document::declaration_changes(facts.declared, wanted);
    if (!wanted.is_given || changes.empty() ||
        std::ranges::count(plan.nodes, NodeAction::start, &NodePlan::action) > 0) {
        return;
    }
    plan.blockers.push_back(fmt::format(
        "the cluster is running with different declarations, such as {}: use `ballast apply` to "
        "change them, or omit --file",
        changes.front().key));
}

NodePlan plan_node(const std::string& name, const NodeFacts* facts) {
    NodePlan plan{name, NodeAction::start, {}, {}};
    if (facts == nullptr || facts->init.state == InitFact::State::none) {
        plan.lost_jvm = facts == nullptr ? std::nullopt : facts->orphan;
        return plan;
    }
    plan.action = NodeAction::adopt;
    plan.note =
        facts->init.state == InitFact::State::alive
            ? fmt::format("already running (ballast-init process {})", facts->init.process.pid)
            : "already starting";
    if (facts->report && !facts->report->run_wanted()) {
        plan.action = NodeAction::leave_stopped;
        plan.note = facts->report->reason;
    }
    return plan;
}

}  // namespace

StartPlan plan_start(const ClusterFacts& facts, const document::Document& wanted,
                     const std::vector<std::string>& wanted_nodes) {
    StartPlan plan;
    if (facts.record && facts.record->purging) {
        plan.blockers.push_back(
            "a purge of this cluster was interrupted: finish it with `ballast down --purge`, then "
            "run this command again");
        return plan;
    }
    plan_document(facts, wanted, plan);
    if (!facts.has_ca) {
        plan_missing_ca(facts, plan);
    }
    for (const auto& name : wanted_nodes) {
        const auto found = std::ranges::find(facts.nodes, name, &NodeFacts::name);
        plan.nodes.push_back(plan_node(name, found == facts.nodes.end() ? nullptr : &*found));
    }
    refuse_ignored_declarations(facts, wanted.declared, plan);
    return plan;
}

}  // namespace ballast::cli
