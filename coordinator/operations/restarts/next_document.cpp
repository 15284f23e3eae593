#include "coordinator/operations/restarts/next_document.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/changes/document_steps.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/stray_rules.hpp"

namespace ballast::coordinator {
namespace {

// Of those that were left out, since no JVM ran there when their turn came.
bool all_run_by_this_one(Operation& operation, const Situation& now, Step& step) {
    const auto& document = operation.work.document;
    const auto* const phase = document::find_phase(document.phase);
    const auto runs_by_it = [&](const NodeView& node) {
        return phase == nullptr ? node.config_revision == document.revision
                                : runs_in_phase(node, *phase);
    };
    bool all = true;
    for (auto& node : operation.nodes) {
        const auto* const seen = find_node(now.view, node.name);
        const bool is_heard = seen != nullptr && is_fresh(now.view, seen->heard);
        if (seen == nullptr || (is_heard && runs_by_it(*seen))) {
            continue;
        }
        all = false;
        if (is_heard && !seen->incarnation.empty()) {
            node.turn = Turn::waiting;
            node.note.clear();
            operation.tell(
                now.wall,
                node.name +
                    " is still running with the previous configuration and will be restarted");
        } else {
            step.waits.push_back(
                {.code = "NOT_BY_THIS_DOCUMENT",
                 .message = fmt::format("{} must start with this step's configuration first; after "
                                        "the next step it might be unable to reach the other nodes",
                                        node.name),
                 .node = node.name});
        }
    }
    return all;
}

bool waits_for_acls(const std::string& from, const std::string& to, Step& step) {
    const auto present = document::read_accepted(from, "");
    const auto next = document::read_accepted(to, "");
    if (!present || !next || !begins_to_deny(*present, *next)) {
        return false;
    }
    step.waits.push_back({.code = "ACLS_NOT_CREATED",
                          .message = "the declared ACLs must exist before the brokers deny other "
                                     "requests; `ballast health` shows why they do not"});
    return true;
}

// They run by the document of an operation that ended too early.
std::vector<std::string> find_strays(const ClusterView& view, const OperationBook& book,
                                     const std::string& present) {
    std::vector<std::string> names;
    for (const auto& node : view.nodes) {
        const bool strayed = std::ranges::any_of(book.all(), [&](const Operation& operation) {
            return operation.state == OperationState::cancelled &&
                   operation.work.document.revision == node.config_revision;
        });
        if (strayed && node.config_revision != present) {
            names.push_back(node.name);
        }
    }
    return names;
}

DocumentStep make_step(const document::Document& document, std::string what,
                       std::vector<std::string> nodes) {
    return {.revision = document::revision(document),
            .text = document::to_yaml(document),
            .what = std::move(what),
            .nodes = std::move(nodes)};
}

}  // namespace

bool waits_for_declarations(const Operation& operation, const Situation& now, Step& step) {
    const auto& rest = operation.rest;
    const auto& document = operation.work.document;
    return rest.has_declarations && (rest.declarations || now.view.own.awaits_acls) &&
           document.step == 1 &&
           std::ranges::count(operation.nodes, Turn::waiting, &OperationNode::turn) ==
               std::ssize(operation.nodes) &&
           waits_for_acls(document.before, document.text, step);
}

std::vector<DocumentStep> plan_documents(const document::Document& present,
                                         const document::Document& wanted, const ClusterView& view,
                                         const OperationBook& book) {
    std::vector<DocumentStep> steps;
    const auto* from = &present;
    const auto way = documents_between(present, wanted);
    for (const auto& next : way) {
        steps.push_back(make_step(next.document, next.what,
                                  compare_documents(*from, next.document, view).nodes));
        from = &next.document;
    }
    auto strays = find_strays(view, book, document::revision(present));
    const bool is_stepwise = change_in_steps(present, way.front().document);
    for (const auto& stray : running_strays(view)) {
        const bool goes_back = is_stepwise && stray.runs && change_in_steps(*stray.runs, present);
        auto& names = goes_back ? strays : steps.front().nodes;
        if (stray.revision != steps.front().revision &&
            std::ranges::count(names, stray.name) == 0) {
            names.push_back(stray.name);
        }
    }
    std::erase_if(strays, [&](const std::string& name) {
        return find_node(view, name)->config_revision == steps.front().revision;
    });
    if (!strays.empty() && is_stepwise) {
        steps.insert(steps.begin(), make_step(present, "roll back the unfinished earlier change",
                                              std::move(strays)));
    }
    return steps;
}

void set_steps(Work& work, const document::Document& present, std::vector<DocumentStep> steps) {
    auto& first = steps.front();
    work.options.nodes = std::move(first.nodes);
    work.document.revision = std::move(first.revision);
    work.document.text = std::move(first.text);
    work.document.what = std::move(first.what);
    work.document.phase = std::move(first.phase);
    steps.erase(steps.begin());
    work.document.later = std::move(steps);
    work.document.before = document::to_yaml(present);
}

void set_phases(Work& work, const document::Document& present, const MigrationPlan& plan,
                const ClusterView& view) {
    std::vector<DocumentStep> steps;
    for (const auto* const phase : plan.phases) {
        steps.push_back(make_step(in_phase(present, *phase), std::string(phase->what),
                                  nodes_of_phase(view, *phase)));
        steps.back().phase = phase->name;
    }
    set_steps(work, present, std::move(steps));
    work.options.max_parallel = 1;
    // The cluster's document at once: `copying` is safe for any start, `finalized` is the decision.
    if (plan.phases.front() == &document::kCopying ||
        plan.phases.front() == &document::kFinalized) {
        work.document.reached = work.document.text;
    }
}

const std::string& document_of_all(const Operation& operation) {
    const auto& document = operation.work.document;
    return operation.state == OperationState::done ? document.text : document.reached;
}

std::string step_in_words(const NewDocument& document) {
    const auto steps = static_cast<std::size_t>(document.step) + document.later.size();
    return steps == 1 ? (document.phase.empty() ? "" : document.what)
                      : fmt::format("step {} of {}: {}", document.step, steps, document.what);
}

void begin_next_document(Operation& operation, const Situation& now, Step& step) {
    if (!all_run_by_this_one(operation, now, step) ||
        (now.view.own.awaits_acls &&
         waits_for_acls(operation.work.document.text, operation.work.document.later.front().text,
                        step))) {
        return;
    }
    auto& document = operation.work.document;
    auto next = std::move(document.later.front());
    document.later.erase(document.later.begin());
    document.reached = std::exchange(document.text, std::move(next.text));
    document.revision = std::move(next.revision);
    document.what = std::move(next.what);
    document.phase = std::move(next.phase);
    ++document.step;
    operation.nodes.clear();
    for (const auto& name : next.nodes) {
        if (const auto* const seen = find_node(now.view, name)) {
            OperationNode node;
            node.name = name;
            node.role = seen->role;
            operation.nodes.push_back(std::move(node));
        }
    }
    operation.work.options.nodes = std::move(next.nodes);
    operation.expected_left = operation.expected;
    operation.tell(now.wall, step_in_words(document));
}

}  // namespace ballast::coordinator
