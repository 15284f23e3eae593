// The requests for operations with stages, and the details of their plans. The CLI and the
// coordinator share them, and api/schemas/ describes them.
//
// An empty optional is left out. That matters, because an older coordinator refuses new members,
// and the subject by which an unfinished operation is found tells an absent member from a default.
#pragma once

#include <json/value.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ballast::contract {

using Names = std::vector<std::string>;
using NodeHosts = std::map<std::string, std::string>;

struct NoDetails {};

struct Scale {
    static constexpr std::string_view kKind = "scale";
    std::string role;
    int replicas = 0;
    std::optional<Names> remove = {};
    bool is_remove_null = false;  // A script may have failed to compute the list.
    std::optional<bool> purge = {};
    std::optional<bool> rebalance = {};
    std::optional<bool> allow_unavailable = {};
    std::optional<Json::Value> throttle = {};  // It is "auto", or bytes per second.
    std::optional<NodeHosts> hosts = {};
    std::optional<Json::Value> pools = {};
    std::optional<bool> accept_irreversible = {};

    struct Details {
        Names warnings = {};
        std::map<std::string, std::string> racks = {};  // of the joining brokers
    };
};

struct KraftMigration {
    static constexpr std::string_view kKind = "kraft-migration";
    std::string goal;
    std::optional<bool> allow_unavailable = {};
    std::optional<bool> accept_metadata_changes = {};
    std::optional<bool> accept_irreversible = {};
    std::optional<NodeHosts> hosts = {};
    using Details = NoDetails;
};

struct FeatureChange {
    std::string key;
    int before = 0;
    int after = 0;
};

struct FinalizeUpgrade {
    static constexpr std::string_view kKind = "finalize-upgrade";
    std::optional<bool> eligible_leaders = {};
    std::optional<bool> accept_irreversible = {};

    struct Details {
        Names left_disabled = {};
        std::vector<FeatureChange> changes = {};
    };
};

struct ReplaceNode {
    static constexpr std::string_view kKind = "replace-node";
    std::string node;
    std::optional<bool> accept_loss = {};
    std::optional<Names> also_lost = {};
    std::optional<std::string> loss_id = {};

    // All are empty if the request was refused before the loss was examined.
    struct Details {
        std::optional<std::string> node = {};
        std::optional<bool> data_loss = {};
        std::optional<std::string> warning = {};
        std::optional<std::string> partitions = {};  // They lose records.
        std::optional<std::string> loss = {};        // This is the loss if no partitions are known.
        std::optional<std::string> loss_id = {};
        std::optional<std::string> next = {};  // What the operator can do about a refusal.
    };
};

struct RotateCertificates {
    static constexpr std::string_view kKind = "rotate-certificates";
    std::optional<Names> nodes = {};
    std::optional<bool> allow_unavailable = {};
    using Details = NoDetails;
};

struct RotateCa {
    static constexpr std::string_view kKind = "rotate-ca";
    std::optional<std::string> step = {};
    std::optional<bool> allow_unavailable = {};
    std::optional<bool> accept_irreversible = {};
    using Details = NoDetails;
};

struct RotatePassword {
    static constexpr std::string_view kKind = "rotate-password";
    std::optional<bool> allow_unavailable = {};
    using Details = NoDetails;
};

struct EmptyLogDir {
    static constexpr std::string_view kKind = "empty-log-dir";
    std::string log_dir;
    std::optional<Names> exclude = {};
    std::optional<Json::Value> throttle = {};
    using Details = NoDetails;
};

// One node's copy of the metadata log. It has either a problem, or a position and a directory.
struct MetadataCopy {
    std::string node;
    std::optional<std::string> problem = {};
    std::optional<std::int64_t> epoch = {};
    std::optional<std::int64_t> offset = {};
    std::optional<std::string> directory = {};
    std::optional<std::string> last_write = {};  // An empty log has none.
};

struct RecoverQuorum {
    static constexpr std::string_view kKind = "recover-quorum";
    std::optional<Names> lost = {};
    std::optional<std::string> loss_id = {};

    // Those after `copies` are empty if no recovery is possible.
    struct Details {
        std::vector<MetadataCopy> copies = {};
        std::optional<std::string> source = {};
        std::optional<std::string> leader = {};
        std::optional<Names> lost = {};
        std::optional<std::string> loss = {};
        std::optional<std::string> loss_id = {};
        std::optional<Names> out_of_sync = {};
        std::optional<Names> without_replica = {};
    };
};

struct ReplaceReplica {
    static constexpr std::string_view kKind = "replace-replica";
    std::string node;
    std::string partition;
    std::optional<bool> allow_unavailable = {};

    struct Details {
        Names copies = {};  // Each sentence says what one copy has.
    };
};

// This is the body of POST /v1/maintenance, which has no kind.
struct Maintenance {
    std::string host;
    std::optional<std::string> action = {};
    std::optional<std::string> operation = {};
    std::optional<bool> allow_unavailable = {};
    using Details = NoDetails;
};

}  // namespace ballast::contract
