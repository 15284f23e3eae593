// The rules by which `ballast doctor` audits a cluster. Pure.
#pragma once

#include <functional>
#include <map>
#include <set>
#include "common/kafka/acls.hpp"
#include "common/kafka/features.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/model/disk_use.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"

namespace ballast::coordinator {

// The effective settings of a broker or topic. Those that could not be read are missing.
struct Settings {
    std::map<std::string, std::string, std::less<>> values;
    std::set<std::string, std::less<>> changed;  // These do not have Kafka's built-in default.

    std::string_view text(std::string_view key) const;
    std::int64_t number(std::string_view key, std::int64_t fallback) const;
    bool is_set(std::string_view key) const { return changed.contains(key) && !text(key).empty(); }
};

struct AuditedGroup {
    std::string name;
    std::string state;
    std::size_t members = 0;
    std::optional<std::int64_t> lag;
    bool has_missed_records = false;  // Retention has deleted records that it had not read.
    bool is_lag_unknown = false;
    bool is_lag_partial = false;  // A member has not committed yet in a partition with records.
};

struct AuditFacts {
    ClusterView view;
    std::map<std::int32_t, Settings> brokers;
    std::map<std::string, Settings> topics;
    std::map<std::int32_t, DiskUse> disks;
    std::vector<kafka::FeatureLevel> features;
    std::vector<kafka::Acl> acls;
    std::map<std::string, WallTime> certificates;  // when each expires, by its owner
    std::vector<AuditedGroup> groups;
    bool has_all_groups = false;
    std::string listener;           // the name of the one that was used; empty if it is unknown
    bool is_remote = false;         // The bootstrap address is not on this host.
    std::vector<std::string> gaps;  // what could not be read, and why
    // These describe the faults that leave every broker running.
    std::vector<std::string> failed_group_partitions = {};
    std::vector<std::string> failed_transaction_coordinators = {};
    std::vector<std::string> late_transactions = {};
    std::vector<std::string> migrating_controllers = {};
    std::string unjudged_transactions = {};     // which ones, and why; it may be empty
    std::string target{kafka::kNewestRelease};  // The upgrade rules judge a change to this version.

    bool has_all_settings() const;
};

// The names of the brokers, topics or other things that break a rule.
using Subjects = std::vector<std::string>;
using AuditCheck = std::function<Subjects(const AuditFacts&)>;

struct AuditRule {
    std::string_view code;
    Severity severity = Severity::warning;
    std::string_view reason;
    std::string_view remedy;
    AuditCheck check;
};

AuditCheck brokers_where(bool (*is_broken)(const Settings&));
AuditCheck topics_where(bool (*is_broken)(const Settings&));
AuditCheck cluster_where(bool (*is_broken)(const AuditFacts&));
AuditCheck only_if(bool (*applies)(const AuditFacts&), AuditCheck check);

std::vector<AuditRule> broker_rules();
std::vector<AuditRule> topic_rules();
std::vector<AuditRule> security_rules();
std::vector<AuditRule> fault_rules();
// All of the four above, the most severe first.
std::vector<AuditRule> audit_rules();
// What must change before an upgrade, including the migration to KRaft that Kafka 4 needs. All but
// the informational ones block it.
std::vector<AuditRule> upgrade_rules();
// The oldest version that a broker is known to run, or else the target.
std::string oldest_broker_version(const AuditFacts& facts);
// Judges an upgrade of an attached cluster to the target by those rules.
UpgradeCheck check_upgrade(const AuditFacts& facts, const RollOptions& options);

}  // namespace ballast::coordinator
