// The changes that users can make to Kafka. Each one includes what it replaces, so that its
// effects follow from it alone.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "common/kafka/acls.hpp"
#include "common/kafka/client_quotas.hpp"
#include "common/kafka/create_topics.hpp"
#include "common/kafka/offset_commit.hpp"
#include "coordinator/guard/effect.hpp"

namespace ballast::guard {

using TopicCreation = kafka::CreatableTopic;
using QuotaChange = kafka::AlterClientQuotas;

struct TopicDeletion {
    std::string topic;
    kafka::Uuid id = {};
};

// Deletes the records before these offsets.
struct Truncation {
    std::string topic;
    kafka::Uuid id = {};
    std::map<std::int32_t, std::int64_t> offsets = {};  // The key is the partition.
};

struct SettingChange {
    std::string name;
    std::string from;                          // The effective value. It is empty if it is unknown.
    std::optional<std::string> to;             // Without a value, the default applies again.
    std::optional<std::string> fallback = {};  // This is that default, if it is known.
};

// A partition that has a leader, and replicas that are not in sync.
struct LaggingPartition {
    std::string name;
    std::int64_t in_sync = 0;
};

struct TopicChange {
    std::string topic;
    kafka::Uuid id = {};
    std::int32_t partitions_from = 0;
    std::int32_t partitions_to = 0;
    std::vector<SettingChange> settings = {};
    // A partition is offline, and the cluster tracks eligible leader replicas.
    bool needs_eligible_leaders = false;
    std::vector<LaggingPartition> lagging = {};
    bool is_imported = false;
    bool is_tiered = false;
    bool is_compacted = false;
    std::string stateful_readers = {};  // These Kafka Streams applications read the topic.

    bool adds_partitions() const { return partitions_to != partitions_from; }
    bool is_empty() const { return !adds_partitions() && settings.empty(); }
};

// A reassignment makes this change, so it has no request of its own.
struct ReplicationChange {
    std::string topic;
    kafka::Uuid id = {};
    int from = 0;
    int to = 0;
};

// Changes the dynamic settings that apply to all brokers.
struct BrokerChange {
    std::vector<SettingChange> settings;
    // Only topics without a min.insync.replicas of their own count.
    std::vector<LaggingPartition> lagging = {};
};

// What decides how an ACL works. An empty member is not known.
struct AclContext {
    std::optional<document::Document> document = {};
    std::optional<std::set<std::string>> users = {};
    int metadata_version = 0;
};

// A command names its ACLs, so it needs a consent only for what they do to other clients.
enum class AclSource : std::uint8_t { file, import, command };

struct AclChange {
    std::vector<kafka::Acl> added = {};
    std::vector<kafka::Acl> removed = {};
    std::vector<kafka::Acl> present = {};
    AclContext context = {};
    AclSource source = AclSource::file;
    // The added ACLs that bring a right back, each with a phrase such as "was revoked".
    std::map<kafka::Acl, std::string> revoked = {};
    // What these added ACLs do to other clients needs no consent: it had one, or there are none.
    std::set<kafka::Acl> settled = {};
};

struct UserChange {
    // `issue` gives a user the credentials that it lacks, and `replace` ends its password.
    enum class Kind : std::uint8_t { issue, replace, remove };
    std::string user;
    Kind kind = Kind::issue;
    std::string revoked = {};  // As in AclChange. It is empty for a first grant.
    // The fingerprint of a replaced or deleted password with which the user returns.
    std::string discarded_password = {};
    bool revokes = false;  // `replace` also ends its certificates and its open connections.
};

struct OffsetChange {
    std::string group;
    bool is_share_group = false;
    std::vector<kafka::NewOffset> offsets = {};
    std::int64_t skipped_records = 0;
};

struct GroupChange {
    std::string group;
    std::vector<SettingChange> settings = {};
};

struct GroupDeletion {
    std::string group;
};

Effects effects_of(const TopicCreation& change);
Effects effects_of(const TopicDeletion& change);
Effects effects_of(const Truncation& change);
Effects effects_of(const TopicChange& change);
Effects effects_of(const ReplicationChange& change);
Effects effects_of(const BrokerChange& change);
Effects effects_of(const AclChange& change);
Effects effects_of(const QuotaChange& change);
Effects effects_of(const UserChange& change);
Effects effects_of(const OffsetChange& change);
Effects effects_of(const GroupChange& change);
Effects effects_of(const GroupDeletion& change);

}  // namespace ballast::guard
