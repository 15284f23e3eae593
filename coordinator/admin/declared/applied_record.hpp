// What the coordinator remembers about the declarations. Values and marks are stored under the
// names from declared_values.hpp.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/inventory/inventory.hpp"

namespace ballast {

// A change through Ballast that takes the place of a declared value.
struct Override {
    // The override ends when the declaration has another value. It is missing until the
    // declarations are known to be current.
    std::optional<std::string> declared = {};
    std::string value = {};
    std::string description = {};
    std::string topic_id = {};
    std::string operation = {};  // The reassignment that changes a replication factor.

    bool operator==(const Override&) const = default;
};

enum class Standing : std::uint8_t {
    current,
    outdated,  // The declarations are only compared until somebody applies a file.
    resuming,  // A file was applied after that, and waits for its first pass.
    unproven,  // A host bundle or an earlier release stored the declarations without a record.
};

struct AppliedRecord {
    // What was applied. It tells a line that was removed from a value that was added by hand.
    coordinator::Inventory objects;
    // The finished deletions whose marks are still declared: "topic orders", "user billing".
    std::set<std::string> deleted;
    // The declared users. One that a file leaves out stays until its access has ended, or a file
    // has confirmed that it keeps it.
    std::set<std::string> users = {};
    // The users marked for deletion whom a broker may still admit. A text names a way in that
    // Ballast cannot close, and keeps the user here for as long as it is marked.
    std::map<std::string, std::string> open_deletions = {};
    // The declared users whose passwords were deleted with Kafka's tools, and those who have had
    // both SCRAM mechanisms.
    std::set<std::string> deleted_passwords = {};
    std::set<std::string> two_mechanisms = {};

    // The digests of the declarations that the record belongs to, and of the ones before.
    std::string digest = {};
    std::string previous_digest = {};
    Standing standing = Standing::current;
    // A random value, which is replaced whenever a part of the history may have been lost. It is
    // empty while the record is intact.
    std::string gap = {};
    // The paths of the declared topics and users that a pass has created since then.
    std::set<std::string> newer_than_gap = {};
    // The Unix time until which the next pass accepts the marks of a newly applied file.
    std::int64_t accepts_marks_until = 0;
    std::set<std::string> marks = {};  // Those that no longer count.
    std::set<std::string> new_marks =
        {};  // Those of the current file. They are spent when they leave it.
    std::map<std::string, std::string> consents = {};  // The effect that a mark still allows.
    std::map<std::string, Override> overrides = {};
    std::set<std::string> revoked_passwords = {};  // "USER/FINGERPRINT"
    // The users whose stored passwords may be older than Kafka's, and those of them that have not
    // been compared with their password files since.
    std::set<std::string> doubted_users = {};
    std::set<std::string> uncompared_users = {};
    // The users and ACLs that were revoked and have not been declared and present since, and the
    // passwords that were replaced or deleted, oldest first.
    std::vector<std::string> removed = {};
    // The allow ACLs behind those names, which are hashes. Format 9 has only the names.
    std::map<std::string, kafka::Acl> removed_acls = {};
    bool has_dropped = false;  // That list once had no room for its oldest entries.
    // No file has confirmed its grants since entries were dropped or the last gap began.
    bool doubts_grants = false;

    void add_created(const std::string& path);
    void add_removed(const std::string& name);
    void add_removed(const kafka::Acl& acl);
    void forget_removed(const std::set<std::string>& names);
    void drop_older_acl_texts();
    void drop_older_removed();
    bool operator==(const AppliedRecord&) const = default;
};

std::string record_text(const AppliedRecord& record);
// A stored record needs migrated_record() first. Errors: invalid.
Result<AppliedRecord> parse_applied_record(std::string_view text);

}  // namespace ballast
