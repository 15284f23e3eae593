// Judges an upgrade of an attached cluster by the rules that `doctor` reports.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/doctor/audit.hpp"
#include "coordinator/plan/changes/upgrade_notes.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

using document::is_older_minor;

std::string describe_broken(const AuditRule& rule, Subjects subjects) {
    constexpr std::size_t kShown = 10;
    const auto all = subjects.size();
    subjects.resize(std::min(all, kShown));
    return fmt::format("{}{}: {} {}", join(subjects, ", "),
                       all > kShown ? fmt::format(" and {} more", all - kShown) : "", rule.reason,
                       rule.remedy);
}

void check_facts(const AuditFacts& facts, UpgradeCheck& check) {
    check.blockers = missing_facts(facts.view);
    for (const auto& gap : facts.gaps) {
        check.blockers.push_back({.code = "NOT_KNOWN", .message = gap, .unknown = true});
    }
    for (const auto* const broker : nodes_of(facts.view, Role::kafka)) {
        if (broker->version.empty() || !facts.brokers.contains(broker->id)) {
            check.blockers.push_back(
                {.code = "NOT_KNOWN",
                 .message = fmt::format("the version and the settings of {} are not known; it must "
                                        "serve, with Kafka {} or older",
                                        broker->name, kafka::kNewestRelease),
                 .node = broker->name,
                 .unknown = true});
        }
    }
}

bool is_finalized_beyond_target(const AuditFacts& facts) {
    if (!facts.view.agentless->uses_zookeeper) {
        return !kafka::levels_above(facts.features,
                                    kafka::release_levels(document::minor_version(facts.target)))
                    .empty();
    }
    return std::ranges::any_of(facts.brokers, [&](const auto& broker) {
        return is_older_minor(facts.target, broker.second.text(document::kProtocolKey));
    });
}

// Kafka reveals no patch version, so within one minor version every node has to restart.
void choose_nodes(const AuditFacts& facts, const RollOptions& options, UpgradeCheck& check) {
    const auto minor = document::minor_version(facts.target);
    const auto& nodes = facts.view.nodes;
    const bool is_patch = std::ranges::all_of(
        nodes, [&](const NodeView& node) { return node.version.empty() || node.version == minor; });
    std::vector<std::string> skipped;
    std::vector<std::string> unknown;
    for (const auto& node : nodes) {
        const bool is_named = std::ranges::count(options.nodes, node.name) > 0;
        if (!is_of(node.role, options.role) || (!options.nodes.empty() && !is_named)) {
            continue;
        }
        (is_patch || is_named || node.version != minor ? check.nodes : skipped)
            .push_back(node.name);
        if (node.version.empty() && node.role == Role::controller) {
            unknown.push_back(node.name);
        }
    }
    if (check.nodes.empty() && skipped.empty()) {
        check.blockers.push_back(
            {.code = "NO_SUCH_NODE",
             .message = "no node has this role; a combined node has the role kafka"});
    } else if (check.nodes.empty()) {
        check.blockers.push_back(
            {.code = "NOTHING_TO_DO",
             .message = fmt::format(
                 "{} already run Kafka {}; `ballast upgrade finalize --dry-run` shows what is left",
                 join(skipped, ", "), minor)});
    } else if (!skipped.empty()) {
        check.notes.push_back(
            fmt::format("these nodes already run Kafka {}, and do not restart: {}", minor,
                        join(skipped, ", ")));
    }
    if (is_patch) {
        check.notes.push_back(fmt::format(
            "Kafka reveals only its minor version, so Ballast cannot confirm {}", facts.target));
    }
    if (!unknown.empty()) {
        check.notes.push_back(fmt::format(
            "the version of {} cannot be read, so only Kafka checks it, when you finalize",
            join(unknown, ", ")));
    }
}

void check_major_upgrade(const AuditFacts& facts, const RollOptions& options, UpgradeCheck& check) {
    document::Document from;
    document::Document to;
    from.kafka.version = oldest_broker_version(facts);
    to.kafka.version = facts.target;
    for (const auto& [id, broker] : facts.brokers) {
        for (const auto& key : broker.changed) {
            to.kafka.config.emplace(key, broker.text(key));
        }
    }
    const auto notes = upgrade_notes(from, to);
    if (notes.empty()) {
        return;
    }
    // The first note is about clients, which Ballast cannot see here.
    check.notes.insert(check.notes.end(), notes.begin() + 1, notes.end());
    if (!options.allow_client_errors) {
        check.blockers.push_back(
            {.code = "CLIENT_ERRORS",
             .message = "Kafka 4 rejects clients older than Kafka 2.1, and SCRAM authentication "
                        "from librdkafka before 2.6.1, and Ballast cannot see the clients of an "
                        "attached cluster; check them yourself, then add --allow-client-errors"});
    }
}

}  // namespace

UpgradeCheck check_upgrade(const AuditFacts& facts, const RollOptions& options) {
    UpgradeCheck check;
    check_facts(facts, check);
    for (const auto& rule : upgrade_rules()) {
        auto subjects = rule.check(facts);
        if (subjects.empty()) {
            continue;
        }
        auto message = describe_broken(rule, std::move(subjects));
        if (rule.severity == Severity::info) {
            check.notes.push_back(std::move(message));
        } else {
            check.blockers.push_back(
                {.code = std::string(rule.code), .message = std::move(message)});
        }
    }
    if (facts.target == kFaultyRelease) {
        check.blockers.push_back({.code = "NOT_AT_ONCE", .message = kFaultyReleaseReason});
    }
    if (is_finalized_beyond_target(facts)) {
        check.blockers.push_back(
            {.code = "ALREADY_FINALIZED",
             .message = fmt::format(
                 "Kafka {} cannot read the metadata or the protocol that this cluster uses",
                 facts.target)});
    }
    choose_nodes(facts, options, check);
    check_major_upgrade(facts, options, check);
    if (facts.view.agentless->uses_zookeeper) {
        check.notes.emplace_back(
            "Ballast neither checks nor upgrades the ZooKeeper servers; that stays your job");
    } else if (!nodes_of(facts.view, Role::controller).empty()) {
        check.notes.emplace_back(
            "the settings of the dedicated controllers cannot be read, so they are not checked");
    }
    return check;
}

}  // namespace ballast::coordinator
